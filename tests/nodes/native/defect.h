// The environment variable DEFECT lists bugs to plant, separated by spaces.
#ifndef NATIVE_DEFECT_H
#define NATIVE_DEFECT_H

#include <cstdlib>
#include <string>

inline bool has_defect(const std::string &name)
{
    const char *planted = std::getenv("DEFECT");
    return planted != nullptr &&
           (" " + std::string(planted) + " ").find(" " + name + " ") !=
               std::string::npos;
}

#endif
