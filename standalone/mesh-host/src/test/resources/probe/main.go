// A spore that shows what it was given, and misbehaves on request. It does not handle SIGTERM, so a stop cuts its requests.
package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"
)

func main() {
	if os.Getenv("GREETING") == "crash" {
		log.Fatal("crashing as told")
	}
	var sick atomic.Bool
	http.HandleFunc("/health", func(response http.ResponseWriter, _ *http.Request) {
		if sick.Load() {
			response.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	http.HandleFunc("/sicken", func(http.ResponseWriter, *http.Request) { sick.Store(true) })
	http.HandleFunc("/hello", func(response http.ResponseWriter, request *http.Request) {
		io.Copy(io.Discard, request.Body)
		time.Sleep(20 * time.Millisecond)
		fmt.Fprint(response, os.Getenv("GREETING"), " ", os.Getpid())
	})
	// Answers when the file exists.
	http.HandleFunc("/wait", func(response http.ResponseWriter, request *http.Request) {
		file := request.FormValue("file")
		os.WriteFile(file+".waiting", nil, 0o600)
		for _, err := os.Stat(file); err != nil; _, err = os.Stat(file) {
			time.Sleep(10 * time.Millisecond)
		}
		fmt.Fprint(response, os.Getenv("GREETING"))
	})
	http.HandleFunc("/given", func(response http.ResponseWriter, request *http.Request) {
		fmt.Fprintln(response, strings.Join(append(os.Environ(), os.Args[1:]...), "\n"))
		fmt.Fprintln(response, "for="+request.Header.Get("X-Forwarded-For"))
	})
	http.HandleFunc("/child", func(response http.ResponseWriter, _ *http.Request) {
		child := exec.Command("sleep", "600")
		child.Start()
		fmt.Fprint(response, child.Process.Pid)
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
