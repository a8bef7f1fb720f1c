"""Tools for AI agents. Clients reach them over HTTP, at the path /mcp."""

import os

from mcp.server import MCPServer

server = MCPServer("tools")


@server.tool()
def add(a: float, b: float) -> float:
    """Adds two numbers."""
    return a + b


if __name__ == "__main__":
    # Without sessions, any number of pods can answer.
    server.run("streamable-http", host="0.0.0.0", port=int(os.environ.get("PORT", "8080")), stateless_http=True)
