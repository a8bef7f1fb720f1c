"""An agent with a tool. It thinks with a model of the installation that it runs on."""

import os
from datetime import datetime, timezone

from agents import Agent, Runner, function_tool, set_tracing_disabled
from fastapi import FastAPI, HTTPException
from openai import OpenAI
from pydantic import BaseModel

set_tracing_disabled(True)  # traces would go to OpenAI


@function_tool
def current_time() -> str:
    """Tells the date and the time (UTC)."""
    return datetime.now(timezone.utc).isoformat(timespec="minutes")


def model() -> str:
    """MODEL, or the first one that the project may use."""
    name = os.environ.get("MODEL") or next((found.id for found in OpenAI().models.list()), None)
    if name is None:
        raise HTTPException(503, "This installation has no model: start one with 'mandala runner create'.")
    return name


class Question(BaseModel):
    text: str


app = FastAPI()


@app.post("/ask")
async def ask(question: Question) -> dict[str, str]:
    agent = Agent(
        name="Helper",
        instructions="Answer in one or two sentences.",
        model=model(),
        tools=[current_time],
    )
    result = await Runner.run(agent, question.text)
    return {"answer": str(result.final_output)}


@app.get("/")
def home() -> dict[str, str]:
    return {"usage": "POST /ask with {\"text\": \"your question\"}"}
