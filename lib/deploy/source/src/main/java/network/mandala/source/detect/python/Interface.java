package network.mandala.source.detect.python;

/** How a web server calls an application. */
enum Interface {
  ASGI,
  WSGI,
  /** A Flask application lies inside. */
  DASH,
  /** Brings a server of its own. */
  SANIC,
  /** Has workers for gunicorn. */
  AIOHTTP
}
