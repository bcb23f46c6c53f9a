#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tools/command/cli/json_tree.h"
#include "tools/command/search/compose/data.h"

static void expect_json(cJSON *tree, const char *expected)
{
    char *text = json_print(tree);
    cr_expect_str_eq(text, expected);
    free(text);
    cJSON_Delete(tree);
}

Test(compose_data, each_type_becomes_its_json)
{
    cJSON *list = cJSON_CreateArray();
    cJSON *step = data_append(list, DATA(MS("at", 5), TEXT("key", "it's")));
    data_add(step, DATA(LIST("of", NUMBER(NULL, 3), FLAG(NULL, false))));
    data_add(step, NULL);
    expect_json(list, "[{\"at\":\"5ms\",\"key\":\"it's\",\"of\":[3,false]}]");
}

Test(compose_data, a_slot_takes_a_value_or_members)
{
    enum { NODE, ENDS };
    const struct datum *cut = DATA(OBJECT("cut", SLOT(NULL, ENDS)));
    const struct datum *slots[] = {
        [NODE] = DATA(NUMBER(NULL, 2)),
        [ENDS] = DATA(SLOT("from", NODE), TEXT("to", "rest"))};
    cJSON *step = cJSON_CreateObject();
    data_fill(step, cut, slots);
    expect_json(step, "{\"cut\":{\"from\":2,\"to\":\"rest\"}}");
    cr_expect(data_has_slot(cut, ENDS));
    cr_expect_not(data_has_slot(cut, NODE));
}
