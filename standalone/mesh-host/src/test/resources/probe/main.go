// A spore that shows what it was given, and misbehaves on request. Unless asked, it does not handle SIGTERM, so a stop cuts its requests.
package main

import (
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

func main() {
	if os.Getenv("GREETING") == "crash" {
		log.Fatal("crashing as told")
	}
	if os.Getenv("GREETING") == "late-crash" {
		time.Sleep(4 * time.Second)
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
		fmt.Fprint(response, os.Getenv("GREETING"), " ", os.Getenv("PORT"))
	})
	// Answers when the file exists in its working folder.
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
	http.HandleFunc("/child", func(http.ResponseWriter, *http.Request) {
		exec.Command("sleep", "600").Start()
	})
	// Runs a shell script as the spore, and answers with all its output.
	http.HandleFunc("/sh", func(response http.ResponseWriter, request *http.Request) {
		output, _ := exec.Command("sh", "-c", request.FormValue("script")).CombinedOutput()
		response.Write(output)
	})
	http.HandleFunc("/system", func(response http.ResponseWriter, _ *http.Request) {
		addresses, _ := net.LookupHost("localhost")
		roots, _ := x509.SystemCertPool()
		fmt.Fprint(response, addresses, " roots=", !roots.Equal(x509.NewCertPool()))
	})
	http.HandleFunc("/exit", func(http.ResponseWriter, *http.Request) { os.Exit(7) })
	http.HandleFunc("/graceful", func(http.ResponseWriter, *http.Request) {
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, syscall.SIGTERM)
		go func() {
			<-signals
			time.Sleep(500 * time.Millisecond)
			log.Fatal("finished after SIGTERM")
		}()
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
