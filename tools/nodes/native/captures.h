/* Shell patterns with a gap, such as {term}, whose text is wanted. */
#ifndef NATIVE_CAPTURES_H
#define NATIVE_CAPTURES_H

/* Returns NULL unless the pattern matches the whole text. Otherwise returns
 * what stands in the gap, to be freed: the last run of these `letters` that
 * fits, or "" if the pattern does not have the gap. */
char *captures_match(const char *pattern, const char *gap, const char *letters,
                     const char *text);

#endif
