/* The page of `raftsim view`, as assemble.py has put it together.
 *
 * ccache does not look at embedded files. It notices their changes only if the
 * source mentions __TIME__, as this comment does. */
#include "tools/command/view/page.h"

const char page_text[] = {
#embed "view_page.html" suffix(, 0)
};
