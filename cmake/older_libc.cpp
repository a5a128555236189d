// glibc 2.38 gave these functions new symbols, which older systems lack. With these in their place,
// a package that is built on Debian 13 also starts on Debian 12.
#include <features.h>

#if __GLIBC_PREREQ(2, 38)
#pragma GCC visibility push(hidden)

// The new ones differ only in that they read "0b1" as a number.
#define PGMAHOUT_OLDER(Number, name)                                                               \
  Number older_##name(const char*, char**, int) asm(#name) __attribute__((visibility("default"))); \
  Number __isoc23_##name(const char* text, char** end, int base) {                                 \
    return older_##name(text, end, base);                                                          \
  }

extern "C" {
PGMAHOUT_OLDER(long, strtol)
PGMAHOUT_OLDER(long long, strtoll)
PGMAHOUT_OLDER(unsigned long, strtoul)
PGMAHOUT_OLDER(unsigned long long, strtoull)

// A remainder is exact, so the wider type gives the same one.
long double wide_fmod(long double, long double) asm("fmodl") __attribute__((visibility("default")));
double fmod(double dividend, double divisor) {
  return static_cast<double>(wide_fmod(dividend, divisor));
}
}
#endif
