package network.mandala.source.detect.node;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Whether a program waits for requests. */
final class Servers {
  private static final Set<String> FRAMEWORKS =
      words(
          """
          express fastify fastify-cli hono @hono/node-server koa @hapi/hapi @nestjs/core restify polka
          h3 elysia micro connect tinyhttp @tinyhttp/app restana hyper-express uWebSockets.js
          @feathersjs/feathers @feathersjs/express @loopback/rest loopback sails total.js moleculer-web
          apollo-server @apollo/server graphql-yoga @trpc/server socket.io json-server http-proxy
          next nuxt @strapi/strapi @adonisjs/core @keystone-6/core @medusajs/medusa parse-server
          probot botbuilder fastmcp @modelcontextprotocol/express srvx
          """);
  private static final Set<String> WORKERS =
      words(
          """
          discord.js eris oceanic.js discordx @sapphire/framework @twurple/chat tmi.js irc-framework
          telegraf grammy node-telegram-bot-api telegram gramio whatsapp-web.js baileys
          @whiskeysockets/baileys matrix-bot-sdk matrix-js-sdk mineflayer nostr-tools
          @slack/bolt @slack/rtm-api @slack/socket-mode
          bullmq bull bee-queue agenda pg-boss graphile-worker @temporalio/worker amqplib kafkajs
          node-cron cron node-schedule croner
          """);
  private static final Pattern ANSWERS = Pattern.compile("\\bwebhook|receiver\\s*:|HTTPReceiver");
  private static final Pattern SOCKET_MODE = Pattern.compile("socketMode\\s*:\\s*true|SocketMode");
  private static final Pattern OVER_INPUT =
      Pattern.compile("StdioServerTransport|transportType:\\s*['\"]stdio");
  private static final Pattern OVER_HTTP =
      Pattern.compile("StreamableHTTP|SSEServerTransport|httpStream|createMcpHandler");

  private Servers() {}

  private static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  static boolean hasFramework(Project project) {
    return project.json().dependsOnAny(FRAMEWORKS);
  }

  /** Whether it only works for itself, such as a chat bot. When in doubt it does not. */
  static boolean isWorker(Project project) {
    if (hasFramework(project) || !project.json().dependsOnAny(WORKERS)) {
      return false;
    }
    boolean isSlack = project.json().dependsOn("@slack/bolt");
    return SourceCode.of(project).findAny().isPresent()
        && !SourceCode.listens(project)
        && !SourceCode.contains(project, ANSWERS)
        && (!isSlack || SourceCode.contains(project, SOCKET_MODE));
  }

  /** Returns a note if this is an MCP server that a program on the same machine has to start. */
  static Optional<String> noteOnStandardInput(Project project) {
    boolean only =
        project
                .json()
                .dependsOn("@modelcontextprotocol/sdk", "@modelcontextprotocol/server", "fastmcp")
            && SourceCode.contains(project, OVER_INPUT)
            && !SourceCode.contains(project, OVER_HTTP);
    return only
        ? Optional.of(
            "This MCP server speaks over standard input, which nobody reaches here. Let it speak over HTTP (StreamableHTTPServerTransport).")
        : Optional.empty();
  }
}
