package network.mandala.source.detect.python;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.PlanRequest;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Folders of the shapes in which starter projects and tutorials come, and what starts them. */
class StartersTest {
  private static final String WORKER = "worker: ";

  /**
   * @param command with {@code worker:} before it when the program does not listen, and
   *     {@code @8080} after it when it listens there whatever it is told
   */
  private record Starter(String name, String command, String... files) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static Stream<Starter> starters() {
    return Stream.of(
        new Starter(
            "FastAPI, a file at the top",
            "uvicorn main:app --host 0.0.0.0 --port $PORT",
            "main.py",
            "from fastapi import FastAPI\n\napp = FastAPI(title='Tides')\n"),
        new Starter(
            "FastAPI, an app folder whose modules import from the top",
            "uvicorn app.main:app --host 0.0.0.0 --port $PORT",
            "app/__init__.py",
            "",
            "app/main.py",
            "from fastapi import FastAPI\nfrom app.routers import boats\napp = FastAPI()\n",
            "app/routers/boats.py",
            ""),
        new Starter(
            "FastAPI, an app folder that is the top for its modules",
            "uvicorn main:app --app-dir app --host 0.0.0.0 --port $PORT",
            "app/main.py",
            "from fastapi import FastAPI\nfrom routers import boats\napp = FastAPI()\n",
            "app/routers/boats.py",
            ""),
        new Starter(
            "FastAPI, a package in src with a name of its own",
            "uvicorn tides.web:app --app-dir src --host 0.0.0.0 --port $PORT",
            "src/tides/__init__.py",
            "",
            "src/tides/web.py",
            "from fastapi import FastAPI\n\napp = FastAPI()\n"),
        new Starter(
            "FastAPI, src is a package",
            "uvicorn src.main:app --host 0.0.0.0 --port $PORT",
            "src/main.py",
            "from fastapi import FastAPI\nfrom src.config import settings\napp = FastAPI()\n",
            "src/config.py",
            "settings = {}\n"),
        new Starter(
            "FastAPI, starts itself and reads PORT",
            "python main.py",
            "main.py",
            """
                import os
                import uvicorn
                from fastapi import FastAPI

                app = FastAPI()

                if __name__ == "__main__":
                    uvicorn.run(app, host="0.0.0.0", port=int(os.environ.get("PORT", 8000)))
                """),
        new Starter(
            "FastAPI, starts itself on localhost",
            "uvicorn main:app --host 0.0.0.0 --port $PORT",
            "main.py",
            """
                import uvicorn
                from fastapi import FastAPI
                app = FastAPI()
                if __name__ == "__main__":
                    uvicorn.run("main:app", port=8000, reload=True)
                """),
        new Starter(
            "FastAPI, a main.py that starts a package on localhost",
            "uvicorn tides.api:app --host 0.0.0.0 --port $PORT",
            "main.py",
            "import uvicorn\nif __name__ == '__main__':\n    uvicorn.run('tides.api:app', reload=True)\n",
            "tides/api.py",
            "from fastapi import FastAPI\napp = FastAPI()\n"),
        new Starter(
            "FastAPI, made by a function",
            "uvicorn --factory tides.main:create_app --host 0.0.0.0 --port $PORT",
            "tides/__init__.py",
            "",
            "tides/main.py",
            "from fastapi import FastAPI\ndef create_app() -> FastAPI:\n    app = FastAPI()\n    return app\n"),
        new Starter(
            "FastAPI, settings of pydantic",
            "python main.py",
            "main.py",
            """
                import uvicorn
                from fastapi import FastAPI
                from settings import settings
                app = FastAPI()
                if __name__ == "__main__":
                    uvicorn.run(app, host=settings.host, port=settings.port)
                """,
            "settings.py",
            """
                from pydantic_settings import BaseSettings
                class Settings(BaseSettings):
                    host: str = "127.0.0.1"
                    port: int = 8000
                settings = Settings()
                """),
        new Starter(
            "Flask, the debug server of the tutorial",
            "gunicorn --bind 0.0.0.0:$PORT --threads 8 app:app",
            "app.py",
            "from flask import Flask\napp = Flask(__name__)\nif __name__ == '__main__':\n    app.run(debug=True)\n"),
        new Starter(
            "Flask, a factory in a package and a file that calls it",
            "gunicorn --bind 0.0.0.0:$PORT --threads 8 wsgi:app",
            "wsgi.py",
            "from club import create_app\n\napp = create_app()\n",
            "club/__init__.py",
            "from flask import Flask\ndef create_app(config=None):\n    app = Flask(__name__)\n    return app\n"),
        new Starter(
            "Flask, only a factory",
            "gunicorn --bind 0.0.0.0:$PORT --threads 8 'club:create_app()'",
            "club/__init__.py",
            "import flask\ndef create_app(config=None):\n    app = flask.Flask(__name__)\n    return app\n"),
        new Starter(
            "Flask, a file with a name of its own that takes the app of a package",
            "gunicorn --bind 0.0.0.0:$PORT --threads 8 blog:app",
            "blog.py",
            "from pages import app, db\n",
            "pages/routes.py",
            "from pages import app\n",
            "pages/__init__.py",
            "from flask import Flask\napp: Flask = Flask(__name__)\nfrom pages import routes\n"),
        new Starter(
            "Flask, api/index.py",
            "gunicorn --bind 0.0.0.0:$PORT --threads 8 api.index:app",
            "api/index.py",
            "from flask import Flask\napp = Flask(__name__)\n"),
        new Starter(
            "Flask, prepares its database when it is started",
            "python app.py",
            "app.py",
            """
                import os
                from flask import Flask
                app = Flask(__name__)
                if __name__ == "__main__":
                    create_tables()
                    app.run(host="0.0.0.0", port=int(os.environ.get("PORT", "5000")))
                """),
        new Starter(
            "Dash",
            "gunicorn --bind 0.0.0.0:$PORT --threads 8 app:server",
            "app.py",
            "from dash import Dash\napp = Dash(__name__)\nserver = app.server\napp.run(debug=True)\n"),
        new Starter(
            "Dash without a name for its server",
            "waitress-serve --listen=0.0.0.0:$PORT app:app.server",
            "app.py",
            "import dash\napp = dash.Dash(__name__)\nif __name__ == '__main__':\n    app.run(debug=True)\n"),
        new Starter(
            "Sanic",
            "sanic server:app --host 0.0.0.0 --port $PORT",
            "server.py",
            "from sanic import Sanic\napp = Sanic('tides')\n"),
        new Starter(
            "aiohttp, on its usual port",
            "python main.py @8080",
            "main.py",
            "from aiohttp import web\ndef main():\n    app = web.Application()\n    web.run_app(app)\nmain()\n"),
        new Starter(
            "Tornado, on a port of its own",
            "python main.py @8888",
            "main.py",
            "import tornado.web\ndef make():\n    return tornado.web.Application([])\napp2 = 1\nmake().listen(8888)\nserver.listen(8888)\n"),
        new Starter(
            "http.server that reads PORT",
            "python server.py",
            "server.py",
            """
                import os
                from http.server import HTTPServer, BaseHTTPRequestHandler
                port = int(os.getenv('PORT', 80))
                httpd = HTTPServer(('', port), BaseHTTPRequestHandler)
                httpd.serve_forever()
                """),
        new Starter(
            "Streamlit with pages",
            "streamlit run Home.py --server.address 0.0.0.0 --server.port $PORT --server.headless true",
            "Home.py",
            "import streamlit as st\nst.title('Tides')\n",
            "parts.py",
            "import streamlit as st\ndef table():\n    st.write(1)\n",
            "pages/1_Boats.py",
            "import streamlit as st\nst.title('Boats')\n"),
        new Starter(
            "Gradio",
            "export GRADIO_SERVER_PORT=$PORT; exec python app.py",
            "app.py",
            "import gradio as gr\ndemo = gr.Interface(fn=str, inputs='text', outputs='text')\ndemo.launch()\n"),
        new Starter(
            "Chainlit",
            "chainlit run app.py --headless --host 0.0.0.0 --port $PORT",
            "app.py",
            "import chainlit as cl\n@cl.on_message\nasync def answer(message):\n    pass\n"),
        new Starter(
            "Panel",
            "panel serve app.py --address 0.0.0.0 --port $PORT --allow-websocket-origin '*'",
            "app.py",
            "import panel as pn\npn.Row('tides').servable()\n"),
        new Starter(
            "FastHTML",
            "uvicorn main:app --host 0.0.0.0 --port $PORT",
            "main.py",
            "from fasthtml.common import *\napp, rt = fast_app()\n@rt('/')\ndef get(): return P('hi')\nserve()\n"),
        new Starter(
            "MCP on standard input, FastMCP",
            "fastmcp run server.py:mcp --transport http --host 0.0.0.0 --port $PORT",
            "server.py",
            "from fastmcp import FastMCP\nmcp = FastMCP('tides')\nif __name__ == '__main__':\n    mcp.run()\n"),
        new Starter(
            "MCP that says itself where it listens",
            "python server.py",
            "server.py",
            """
                import asyncio, os
                from fastmcp import FastMCP
                mcp = FastMCP("tides")
                if __name__ == "__main__":
                    asyncio.run(mcp.run_async(transport="http", host="0.0.0.0", port=os.getenv("PORT", 8080)))
                """),
        new Starter(
            "MCP, the library of the protocol",
            "python -c 'import os; from server import mcp; mcp.run(\"streamable-http\", host=\"0.0.0.0\","
                + " port=int(os.environ[\"PORT\"]))'",
            "server.py",
            "from mcp.server import MCPServer\nmcp = MCPServer('tides')\nif __name__ == '__main__':\n    mcp.run()\n"),
        new Starter(
            "LangGraph",
            "langgraph dev --host 0.0.0.0 --port $PORT --no-browser --no-reload",
            "langgraph.json",
            "{\"dependencies\": [\".\"], \"graphs\": {\"agent\": \"./src/agent/graph.py:graph\"}}",
            "src/agent/graph.py",
            "from langgraph.graph import StateGraph\n"),
        new Starter(
            "discord.py",
            WORKER + "python bot.py",
            "bot.py",
            "import discord\nclient = discord.Client()\nclient.run('token')\n"),
        new Starter(
            "discord.py with a page that keeps it awake",
            "python main.py @8080",
            "main.py",
            "import discord\nfrom keep_alive import keep_alive\nkeep_alive()\nclient.run('token')\n",
            "keep_alive.py",
            """
                from flask import Flask
                from threading import Thread
                app = Flask('')
                def run():
                    app.run(host='0.0.0.0', port=8080)
                def keep_alive():
                    Thread(target=run).start()
                """),
        new Starter(
            "Telegram that asks for messages",
            WORKER + "python bot.py",
            "bot.py",
            "from telegram.ext import Application\napp = Application.builder().token('').build()\napp.run_polling()\n"),
        new Starter(
            "aiogram",
            WORKER + "python main.py",
            "main.py",
            "import asyncio\nfrom aiogram import Bot, Dispatcher\nasync def main():\n    await dp.start_polling(bot)\nasyncio.run(main())\n"),
        new Starter(
            "Slack by a socket",
            WORKER + "python app.py",
            "app.py",
            """
                from slack_bolt import App
                from slack_bolt.adapter.socket_mode import SocketModeHandler
                app = App(token="x")
                if __name__ == "__main__":
                    SocketModeHandler(app, "x").start()
                """),
        new Starter(
            "Celery alone",
            WORKER + "celery --app tasks worker --loglevel INFO",
            "tasks.py",
            "from celery import Celery\napp = Celery('tasks')\n"),
        new Starter(
            "a loop with pauses",
            WORKER + "python main.py",
            "main.py",
            "import time\nwhile True:\n    print('tick')\n    time.sleep(60)\n"),
        new Starter(
            "CrewAI",
            WORKER + "run_crew",
            "pyproject.toml",
            """
                [project]
                name = "trip"
                [project.scripts]
                trip = "trip.main:run"
                run_crew = "trip.main:run"
                train = "trip.main:train"
                [build-system]
                requires = ["hatchling"]
                """,
            "src/trip/__init__.py",
            "",
            "src/trip/main.py",
            "from trip.crew import Trip\ndef run():\n    Trip().crew().kickoff()\n",
            "src/trip/crew.py",
            "from crewai import Agent, Crew\n"),
        new Starter(
            "OpenAI Agents SDK",
            WORKER + "python main.py",
            "main.py",
            "from agents import Agent, Runner\nprint(Runner.run_sync(Agent(name='a'), 'hi').final_output)\n"),
        new Starter(
            "AutoGen",
            WORKER + "python main.py",
            "main.py",
            "import asyncio\nfrom autogen_agentchat.agents import AssistantAgent\nasyncio.run(main())\n"),
        new Starter(
            "a package with one command",
            "tides",
            "pyproject.toml",
            """
                [project]
                name = "tides"
                [project.scripts]
                tides = "tides:main"
                [build-system]
                requires = ["uv_build"]
                """,
            "src/tides/__init__.py",
            "def main() -> None:\n    print('Hello')\n"),
        new Starter(
            "a single file with a name of its own",
            "python tides.py",
            "tides.py",
            "print('high water')\n"));
  }

  @ParameterizedTest
  @MethodSource("starters")
  void isStartedAsItsMakersWould(Starter starter) {
    BuildPlan plan = new PythonRules().plan(FilesOf.of(starter.files()), PlanRequest.NONE);

    var first = plan.processes().getFirst();
    assertThat(
            (first.listens() ? "" : WORKER)
                + first.command()
                + plan.port().map(port -> " @" + port.value()).orElse(""))
        .isEqualTo(starter.command());
  }
}
