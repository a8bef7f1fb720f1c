"""A graph of a model and a tool. Its client is set up by the variables of the installation alone."""

from fastapi import FastAPI
from langchain_core.tools import tool
from langchain_openai import ChatOpenAI
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.prebuilt import ToolNode, tools_condition


@tool
def weather(city: str) -> str:
    """Tells the weather in a city."""
    return f"{city}: rain, 12 degrees"


model = ChatOpenAI(model="granite", temperature=0, max_tokens=200).bind_tools([weather])
steps = StateGraph(MessagesState)
steps.add_node("model", lambda state: {"messages": [model.invoke(state["messages"])]})
steps.add_node("tools", ToolNode([weather]))
steps.add_edge(START, "model")
steps.add_conditional_edges("model", tools_condition)
steps.add_edge("tools", "model")
graph = steps.compile()

app = FastAPI()


@app.post("/ask")
def ask(question: dict[str, str]) -> dict[str, str]:
    return {"answer": graph.invoke({"messages": [("user", question["text"])]})["messages"][-1].text}
