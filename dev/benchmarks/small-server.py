"""Prints who uses the local cluster's memory, for small-server.sh. Arguments: its cgroup, and the kernel's count of memory kills before."""

import collections
import json
import pathlib
import subprocess
import sys

MIB = 1 << 20


def kubectl(*arguments):
    return json.loads(subprocess.run(["kubectl", *arguments], check=True, stdout=subprocess.PIPE).stdout)


def numbers(path):
    """The lines of a kernel file that are a name and a number."""
    rows = (line.split() for line in path.read_text().splitlines())
    return {row[0].rstrip(":"): int(row[1]) for row in rows if len(row) > 1 and row[1].isdigit()}


def table(title, sizes):
    print(title)
    for name, size in [*sorted(sizes.items()), ("sum", sum(sizes.values()))]:
        print(f"  {name:<52}{size / MIB:6.0f}")


def working_sets():
    node = kubectl("get", "nodes", "-o", "json")["items"][0]["metadata"]["name"]
    own, addons, tenants = {}, {}, {}
    for pod in kubectl("get", "--raw", f"/api/v1/nodes/{node}/proxy/stats/summary")["pods"]:
        namespace = pod["podRef"]["namespace"]
        kind = own if namespace == "mandala-system" else tenants if namespace.startswith("mandala-project-") else addons
        kind[pod["podRef"]["name"]] = pod.get("memory", {}).get("workingSetBytes", 0)
    table("Mandala's pods, working set, MiB", own)
    table("Add-ons' pods", addons)
    table("Tenants' pods", tenants)


def programs(group):
    sizes = collections.Counter()
    for pid in (group / "programs" / "cgroup.procs").read_text().split():
        process = pathlib.Path("/proc", pid)
        try:
            sizes[(process / "comm").read_text().strip()] += numbers(process / "smaps_rollup").get("Pss", 0) * 1024
        except OSError:
            continue  # it has ended
    table("Kubernetes' processes, proportional set size", sizes)


def whole(group):
    stat = numbers(group / "memory.stat")
    if (group / "memory.current").exists():
        used = int((group / "memory.current").read_text()) - stat["inactive_file"]
        anonymous = stat["anon"]
    else:
        used = int((group / "memory.usage_in_bytes").read_text()) - stat["total_inactive_file"]
        anonymous = stat["total_rss"]
    print(f"Whole cluster: working set {used // MIB} MiB, of which {anonymous // MIB} MiB are no files")


def was_killed(pod):
    statuses = pod["status"].get("containerStatuses", []) + pod["status"].get("initContainerStatuses", [])
    states = (status.get(when, {}) for status in statuses for when in ("state", "lastState"))
    return any(state.get("terminated", {}).get("reason") == "OOMKilled" for state in states)


def troubles(kills_before):
    pods = kubectl("get", "pods", "--all-namespaces", "-o", "json")["items"]
    events = kubectl("get", "events", "--all-namespaces", "-o", "json")["items"]
    for title, names in {
        "Evicted or preempted": {e["involvedObject"]["name"] for e in events if e.get("reason") in ("Evicted", "Preempted")},
        "Waited for memory": {e["involvedObject"]["name"] for e in events if "Insufficient memory" in e.get("message", "")},
        "Pending": {pod["metadata"]["name"] for pod in pods if pod["status"].get("phase") == "Pending"},
        "Killed for memory": {pod["metadata"]["name"] for pod in pods if was_killed(pod)},
    }.items():
        print(f"{title}: {', '.join(sorted(names)) or 'none'}")
    print(f"Processes of the machine killed for memory: {numbers(pathlib.Path('/proc/vmstat'))['oom_kill'] - kills_before}")


if __name__ == "__main__":
    working_sets()
    programs(pathlib.Path(sys.argv[1]))
    whole(pathlib.Path(sys.argv[1]))
    troubles(int(sys.argv[2]))
