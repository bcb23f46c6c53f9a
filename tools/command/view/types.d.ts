/** The types that several modules use in their comments, and where each is defined. */

type Evidence = import("view/evidence").Evidence;
type Fact = import("view/evidence").Fact;
type Lane = import("view/scene").Lane;
type Mark = import("view/scene").Mark;
type Members = import("view/records").Members;
type Message = import("view/evidence").Message;
type Operation = import("view/evidence").Operation;
type Part = import("view/chips").Part;
type Recording = import("view/recording").Recording;
type Run = import("view/records").Run;
type RunData = import("view/records").RunData;
type Scene = import("view/scene").Scene;
type Share = import("view/records").Share;
type State = import("view/evidence").State;
type Step = import("view/evidence").Step;

type LanePainter = (ctx: CanvasRenderingContext2D, scene: Scene, lane: Lane) => void;
