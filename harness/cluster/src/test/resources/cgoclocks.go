// A node for PatchedClocksIT. It appends the wall clock to the file "clocks", as Go and three C
// functions read it. Before each line, its C code waits until a time on that clock.
package main

/*
#include <pthread.h>
#include <sys/time.h>
#include <time.h>

static double precise(void) {
	struct timespec now;
	clock_gettime(CLOCK_REALTIME, &now);
	return now.tv_sec + now.tv_nsec / 1e9;
}

static double classic(void) {
	struct timeval now;
	gettimeofday(&now, 0);
	return now.tv_sec + now.tv_usec / 1e6;
}

static void await(void) {
	static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	static pthread_cond_t never = PTHREAD_COND_INITIALIZER;
	struct timespec end;
	clock_gettime(CLOCK_REALTIME, &end);
	end.tv_nsec += 50000000;
	end.tv_sec += end.tv_nsec / 1000000000;
	end.tv_nsec %= 1000000000;
	pthread_mutex_lock(&mutex);
	pthread_cond_timedwait(&never, &mutex, &end);
	pthread_mutex_unlock(&mutex);
}
*/
import "C"

import (
	"fmt"
	"net"
	"os"
	"time"
)

func main() {
	listener, err := net.Listen("tcp", "127.0.0.1:"+os.Args[1])
	if err != nil {
		panic(err)
	}
	log, err := os.OpenFile("clocks", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		panic(err)
	}
	go func() {
		for {
			C.await()
			own := float64(time.Now().UnixNano()) / 1e9
			fmt.Fprintf(log, "%f %f %f %d\n", own, C.precise(), C.classic(), C.time(nil))
		}
	}()
	for {
		if link, err := listener.Accept(); err == nil {
			link.Read(make([]byte, 4))
			link.Write([]byte("Mode: standalone"))
			link.Close()
		}
	}
}
