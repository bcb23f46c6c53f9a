/* The reports of a sweep: JSON, JUnit's XML, and what GitHub is told. */
#include <criterion/criterion.h>

#include "tests/commands/sweep_harness.h"

Test(sweep_reports, are_json)
{
    static const struct shell_expectation list[] = {
        {"sweep good.json --seeds 1..60 --json - | sed "
         "'s/[0-9a-f]\\{16\\}/H/g'",
         0,
         "{\"format\":\"raftsim sweep\",\"version\":1,\"raftsim\":\"0.1.0\","
         "\"seeds\":[[\"1\",\"60\"]],\"by_time\":false,\"shards\":{\"of\":1,"
         "\"present\":[1]},\"limits\":{},\"complete\":true,\"runs\":60,"
         "\"failed\":0,\"scenarios\":[{\"path\":\"good.json\",\"hash\":\"H\","
         "\"runs\":60,\"failed\":0,\"done\":[[\"1\",\"60\"]],\"failures\":[],"
         "\"batches\":[[\"1\",\"H\"],[\"26\",\"H\"]],\"remarks\":[]"
         "}]}\n"},
        {"sweep some.json --seeds 14..14 --json - | sed "
         "'s/[0-9a-f]\\{16\\}/H/g;"
         "s/.*failures/failures/'",
         0,
         "failures\":[{\"seed\":\"14\",\"what\":\"expectation\",\"problem\":"
         "\"/expect/commits_at_least: expected at least 43 commits, saw "},
        {"sweep some.json --seeds 14..14 --json - | grep -o "
         "'\"hash\":\"[0-9a-f]*\",\"steps\":[0-9]*,\"repeat\":' | wc -l",
         0, "1\n"},
        /* What the checker says. */
        {"echo '{\"description\": \"z\", \"duration\": \"1s\", \"expect\": "
         "{\"progress_within\": \"1us\"}}' >p.json; sweep p.json --seeds 1..1 "
         "--json -",
         1,
         "\"what\":\"progress\",\"problem\":\"progress was violated in step"},
        {"echo '{\"description\": \"z\", \"duration\": \"1s\", \"expect\": "
         "{\"progress_within\": \"1us\"}}' >p.json; sweep p.json --seeds 1..1 "
         "--json - | grep -c '\"detail\":\"[^\"]'",
         0, "1\n"},
        /* What people read goes elsewhere then. */
        {"sweep some.json --seeds 1..60 --json - | wc -l", 0, "1\n"},
        {"$RAFTSIM sweep some.json --seeds 1..60 --json - 2>&1 >/dev/null | "
         "grep -c 'seed 14:'",
         0, "1\n"},
        /* Nothing of the old file is left, nor anything beside it. */
        {"mkdir d; { echo '{\"format\":\"raftsim sweep\"'; seq 9999; } >d/r; "
         "sweep good.json --seeds 1..60 --json d/r "
         "--junit d/x >/dev/null; ls d; wc -l <d/r",
         0, "r\nx\n1\n"},
        {"sweep good.json --seeds 1..2 --json /dev/full", 2, "2 of 2 runs"},
    };
    EXPECT_ALL(list);
}

/* What is the same in each commit has the same class and name, whatever the
 * seeds; and there is a time, which readers multiply. */
/* A scenario with a step that changes nothing. */
#define IDLE                                                                   \
    "sed 's/\"description\"/\"faults\": [{\"at\": \"9ms\", \"resume\": 1}], "  \
    "&/' good.json >idle.json; "

Test(sweep_reports, are_junit)
{
    static const struct shell_expectation list[] = {
        {"sweep good.json --seeds 10..60 --junit -", 0,
         "<testsuites name=\"raftsim sweep\" tests=\"1\" failures=\"0\" "
         "errors=\"0\" time=\"0\">\n <testsuite name=\"sweep\" tests=\"1\" "
         "failures=\"0\" errors=\"0\" skipped=\"0\" time=\"0\">\n"
         " <testcase classname=\"raftsim.sweep\" name=\"good.json\" "
         "time=\"0\"/>"
         "\n </testsuite>\n</testsuites>\n"},
        {"sweep some.json good.json --seeds 1..50 --junit - | grep -c "
         "'<testcase '",
         0, "2\n"},
        {"sweep some.json good.json --seeds 1..25 --junit -", 1,
         "<failure type=\"expectation\" message=\"seed 14: /expect/"},
        {"sweep some.json --seeds 1..60 --json r >o; sweep some.json --seeds "
         "1..60 --junit - | grep -o ' (and [0-9]* more seeds)\"' >m; "
         "echo $(($(grep -o '\"what\"' r | wc -l) - $(tr -dc 0-9 <m)))",
         0, "1\n"},
        {"sweep some.json good.json --seeds 1..25 --junit - | "
         "grep -A 1 'name=\"some.json\"' | grep -c '<failure'",
         0, "1\n"},
        {"sweep some.json good.json --seeds 14..14 --stop-after 1 --junit -", 1,
         "name=\"good.json\" time=\"0\">\n <skipped message=\"no seed was "
         "run\"/>\n </testcase>\n"},
        /* Characters that XML has not, and some that it would change. */
        {"n=$(printf 'a\\357\\277\\277\\001\\t.json'); cp good.json \"$n\"; "
         "sweep \"$n\" --seeds 1..1 --junit -",
         0, "name=\"a\xef\xbf\xbd\xef\xbf\xbd&#9;.json\""},
        {"sweep some.json --seeds 14..14 --junit -", 1, "\nTo reproduce it: "},
        /* What --strict fails for. */
        {IDLE "sweep idle.json --seeds 1..2 --strict --junit -", 1,
         "failures=\"1\" errors=\"0\" skipped=\"0\" time=\"0\">\n <testcase "
         "classname=\"raftsim.sweep\" name=\"idle.json\" time=\"0\">\n "
         "<failure type=\"tested_nothing\" message=\"a part of the scenario "
         "tested nothing, or not what it seems to (--strict)\"> /faults/0 "
         "(every seed): the step &quot;resume&quot; had no effect"},
        {IDLE "sweep idle.json --seeds 1..2 --json r >o; $RAFTSIM merge r "
              "--strict --junit - | grep -c tested_nothing",
         0, "1\n"},
        {IDLE "sweep idle.json --seeds 1..2 --junit - | grep -c '<failure'", 1,
         "0\n"},
        /* What means something to XML, and the steps of one that died. */
        {"cp good.json '<&\">.json'; sweep '<&\">.json' --seeds 1..1 --junit -",
         0, "name=\"&lt;&amp;&quot;&gt;.json\""},
        {"at 3 'echo \"<&\" >&2; die SEGV'; worker; sweep good.json --seeds "
         "1..4 --command ./worker --junit -",
         3,
         "<failure type=\"died\" message=\"seed 3: killed by SIGSEGV: "
         "&lt;&amp;\">seed 3: killed by SIGSEGV: &lt;&amp;\n"
         "The last steps that led there:\n"},
        {"at 3 'echo \"<&\" >&2; die SEGV'; worker; sweep good.json --seeds "
         "1..4 --command ./worker --junit -",
         3, "</failure>\n </testcase>\n </testsuite>\n</testsuites>\n"},
    };
    EXPECT_ALL(list);
}

Test(sweep_reports, tell_github)
{
    static const struct shell_expectation list[] = {
        /* The runner removes its workspace from absolute paths only. */
        {"export GITHUB_ACTIONS=true; mkdir d; cd d; sweep ../some.json "
         "--seeds "
         "14..14 | sed \"s|file=$dir/|file=WORKSPACE/|\"",
         0,
         "\n::error file=WORKSPACE/some.json,title=raftsim%3A seed 14::/expe"},
        {"export GITHUB_ACTIONS=true; sweep some.json --seeds 14..14", 1,
         "%0A"},
        {"export GITHUB_ACTIONS=true; sweep some.json --seeds 1..400 | "
         "grep -c '^::error'",
         0, "10\n"},
        {"export GITHUB_ACTIONS=true; cp some.json 'a,b:%.json'; "
         "sweep 'a,b:%.json' --seeds 14..14",
         1, "/a%2Cb%3A%25.json,title="},
        {"sweep some.json --seeds 14..14 | grep -c '::error'", 1, "0\n"},
        {"export GITHUB_ACTIONS=false; sweep some.json --seeds 14..14 | grep "
         "-c "
         "'::error'",
         1, "0\n"},
        /* It adds to what the steps before wrote. */
        {"echo before >s; export GITHUB_STEP_SUMMARY=s; "
         "sweep some.json --seeds 1..30 >/dev/null; cat s",
         0, "before\n### raftsim sweep\n\n```\nsome.json: "},
        {"export GITHUB_STEP_SUMMARY=s; sweep some.json --seeds 1..30 "
         ">/dev/null; cat s",
         0, "\n| some.json | 14 | /expect/commits_at_least: "},
        {"export GITHUB_STEP_SUMMARY=s; sweep some.json --seeds 14..14 "
         ">/dev/null; tail -n 20 s",
         0, "\n```mermaid\nsequenceDiagram\n"},
        {"export GITHUB_STEP_SUMMARY=s; sweep good.json --seeds 1..30 "
         ">/dev/null; cat s",
         0, "clean: 95% sure that fewer than 3 in 30 seeds fail\n"},
        {"export GITHUB_STEP_SUMMARY=/nowhere/s; $RAFTSIM sweep good.json "
         "--seeds 1..3 2>&1 >/dev/null",
         0, "add to the summary /nowhere/s: No such file or directory\n"},
        /* Of a summary with more than 1 MiB nothing is shown. */
        {"export GITHUB_STEP_SUMMARY=s; head -c 1047900 /dev/zero >s; "
         "sweep some.json --seeds 1..60 >o; tail -n 2 s; wc -c <s >n; "
         "[ $(cat n) -gt 1047900 ] && [ $(cat n) -le 1048576 ] && echo short",
         0, "\n```\nshort\n"},
        {"export GITHUB_STEP_SUMMARY=s; head -c 1048576 /dev/zero >s; $RAFTSIM "
         "sweep good.json --seeds 1..3 2>&1 >o; wc -c <s",
         0, "s: the summary of this step is full; "},
    };
    EXPECT_ALL(list);
}
