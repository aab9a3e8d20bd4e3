// Preloaded, this library makes each fsync and fdatasync last as many milliseconds as the file DELAY_FILE contains.
// The real sync still runs, within that time.
#include <errno.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int slowly(long call, int file) {
    struct timespec end;
    clock_gettime(CLOCK_MONOTONIC, &end);
    long milliseconds = 0;
    FILE *delay = fopen(DELAY_FILE, "re");
    if (delay) {
        if (fscanf(delay, "%ld", &milliseconds) != 1) milliseconds = 0;
        fclose(delay);
    }
    end.tv_nsec += milliseconds * 1000000;
    end.tv_sec += end.tv_nsec / 1000000000;
    end.tv_nsec %= 1000000000;
    int result = syscall(call, file), error = errno;
    while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) {}
    errno = error;
    return result;
}

int fsync(int file) { return slowly(SYS_fsync, file); }

int fdatasync(int file) { return slowly(SYS_fdatasync, file); }
