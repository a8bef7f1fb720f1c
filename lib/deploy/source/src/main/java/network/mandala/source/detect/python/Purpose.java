package network.mandala.source.detect.python;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** What a program without a web application is for, as far as its imports tell. */
enum Purpose {
  /** Others may ask it something. */
  SERVER,
  /** Waits for messages or does something now and then. */
  WORKER,
  /** Does its task once and ends. */
  TASK;

  private static final Set<String> SERVERS =
      Set.of(
          "fastapi",
          "starlette",
          "flask",
          "quart",
          "sanic",
          "litestar",
          "aiohttp.web",
          "tornado",
          "bottle",
          "falcon",
          "cherrypy",
          "pyramid",
          "django",
          "http.server",
          "socketserver",
          "socket",
          "wsgiref",
          "websockets",
          "uvicorn",
          "hypercorn",
          "waitress",
          "gunicorn",
          "grpc",
          "nicegui",
          "flet",
          "gradio",
          "streamlit",
          "dash",
          "mcp",
          "fastmcp",
          "xmlrpc.server");

  private static final Set<String> WORKERS =
      Set.of(
          "discord",
          "nextcord",
          "disnake",
          "interactions",
          "hikari",
          "telegram",
          "telebot",
          "aiogram",
          "pyrogram",
          "telethon",
          "slack_bolt",
          "slack_sdk.socket_mode",
          "twitchio",
          "irc",
          "nio",
          "schedule",
          "apscheduler",
          "celery",
          "rq",
          "dramatiq",
          "arq",
          "huey",
          "pika",
          "aio_pika",
          "kafka",
          "aiokafka",
          "confluent_kafka",
          "nats",
          "paho",
          "paho.mqtt.client",
          "livekit.agents",
          "praw",
          "tweepy");

  private static final Set<String> AGENTS =
      Set.of(
          "crewai",
          "autogen",
          "autogen_agentchat",
          "ag2",
          "langchain",
          "langchain_core",
          "langchain_openai",
          "langchain_anthropic",
          "langchain_community",
          "langgraph",
          "agents",
          "openai",
          "anthropic",
          "pydantic_ai",
          "smolagents",
          "llama_index",
          "dspy",
          "strands",
          "agno",
          "google.adk",
          "semantic_kernel",
          "claude_agent_sdk",
          "haystack");

  private static final Pattern LOOP = Pattern.compile("(?m)^[ \\t]*while[ \\t(]+(True|1)\\b");
  private static final Pattern PAUSE = Pattern.compile("\\bsleep[ \\t]*\\(");

  /**
   * @param files the one that starts and all that it imports
   */
  static Purpose of(List<PythonFile> files) {
    if (files.stream().anyMatch(file -> file.importsAny(SERVERS))) {
      return SERVER;
    }
    if (isBot(files) || files.stream().anyMatch(Purpose::repeats)) {
      return WORKER;
    }
    return files.stream().anyMatch(file -> file.importsAny(AGENTS)) ? TASK : SERVER;
  }

  /** Whether something else than web requests keeps it busy. */
  static boolean isBot(List<PythonFile> files) {
    return files.stream().anyMatch(file -> file.importsAny(WORKERS));
  }

  private static boolean repeats(PythonFile file) {
    return LOOP.matcher(file.code()).find() && PAUSE.matcher(file.code()).find();
  }
}
