/* The JSON Schema of the scenario format, which editors read. */
#include "tools/cli/help.h"

/* scenarios/schema/scenario.schema.json, from tools/cli/embed.py. */
extern const char help_schema_text[];

const struct help_topic help_schema = {
    .name = "schema",
    .purpose = "the JSON Schema of scenario files, for editors and programs",
    .verbatim = help_schema_text,
};
