/* The page of `raftsim view`, as assemble.py has put it together.
 *
 * Before version 4.11, ccache notices a change of an embedded file only if the
 * source mentions __TIME__, as this comment does. */
#include "tools/command/view/page.h"

const char page_text[] = {
#embed "view_page.html" suffix(, 0)
};
