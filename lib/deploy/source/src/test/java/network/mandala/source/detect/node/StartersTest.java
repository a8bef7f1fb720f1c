package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.outcome;
import static network.mandala.source.detect.node.Plans.plan;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shapes of starters that frameworks and hosts give to people. */
class StartersTest {

  /** The name, package.json, a configuration file with its text, and what runs. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      nullValues = "-",
      value = {
        "Express        | {'scripts':{'start':'node ./bin/www'},'dependencies':{'express':'4'}} | bin/www | x | node ./bin/www",
        "Express, main  | {'main':'app.js','dependencies':{'express':'4'}} | app.js | x.listen(1) | node app.js",
        "Express, types | {'dependencies':{'express':'5'},'devDependencies':{'typescript':'5'}} | src/server.ts | x.listen(1) | tsx src/server.ts",
        "Express, only exported | {'type':'module','dependencies':{'express':'5'}} | index.js | export default app | srvx --prod index.js",
        "Hono, only exported | {'dependencies':{'hono':'4'}} | src/index.ts | export default app | tsx /deps/bin/srvx --prod src/index.ts",
        "Hono           | {'scripts':{'dev':'tsx watch src/index.ts','build':'tsc','start':'node dist/index.js'},'dependencies':{'hono':'4','@hono/node-server':'1'}} | src/index.ts | serve(app) | node dist/index.js",
        "Fastify        | {'scripts':{'start':'fastify start -l info app.js'},'dependencies':{'fastify':'5','fastify-cli':'7'}} | app.js | x | fastify start -l info app.js",
        "Koa            | {'main':'index.js','dependencies':{'koa':'2'}} | index.js | x.listen(1) | node index.js",
        "Next.js        | {'scripts':{'dev':'next dev','build':'next build','start':'next start'},'dependencies':{'next':'16'}} | next.config.ts | export default {} | next start",
        "Next.js, no scripts | {'dependencies':{'next':'16'}} | pages/index.js | x | next start",
        "Next.js, standalone | {'scripts':{'build':'next build','start':'next start'},'dependencies':{'next':'16'}} | next.config.js | module.exports = { output: \"standalone\" } | node .next/standalone/server.js",
        "Next.js, pages | {'scripts':{'build':'next build'},'dependencies':{'next':'16'}} | next.config.mjs | export default { output: 'export', distDir: 'web' } | site web",
        "Next.js, migrations | {'scripts':{'start':'prisma migrate deploy && next start'},'dependencies':{'next':'16','prisma':'6'}} | - | - | prisma migrate deploy && next start",
        "Next.js, own server | {'scripts':{'build':'next build','start':'NODE_ENV=production node server.js'},'dependencies':{'next':'16'}} | server.js | x | NODE_ENV=production node server.js",
        "Nuxt           | {'scripts':{'build':'nuxt build','dev':'nuxt dev','preview':'nuxt preview'},'dependencies':{'nuxt':'^4'}} | nuxt.config.ts | x | node .output/server/index.mjs",
        "Nuxt, pages    | {'scripts':{'build':'nuxt generate'},'dependencies':{'nuxt':'^3'}} | nuxt.config.ts | x | site .output/public",
        "Nuxt 2         | {'scripts':{'build':'nuxt build','start':'nuxt start'},'dependencies':{'nuxt':'^2.15'}} | nuxt.config.js | x | nuxt start",
        "Nitro          | {'scripts':{'build':'nitro build'},'devDependencies':{'nitropack':'2'}} | nitro.config.ts | x | node .output/server/index.mjs",
        "TanStack Start with Nitro | {'scripts':{'dev':'vite dev','build':'vite build'},'dependencies':{'@tanstack/react-start':'1','nitro':'3'}} | vite.config.ts | x | node .output/server/index.mjs",
        "TanStack Start | {'scripts':{'dev':'vite dev','build':'vite build'},'dependencies':{'@tanstack/react-start':'1'}} | vite.config.ts | x | srvx --prod -s ../client dist/server/server.js",
        "React Router   | {'scripts':{'build':'react-router build','start':'react-router-serve ./build/server/index.js'},'devDependencies':{'@react-router/dev':'7'}} | react-router.config.ts | export default { ssr: true } | react-router-serve ./build/server/index.js",
        "React Router, pages | {'scripts':{'build':'react-router build','start':'react-router-serve ./build/server/index.js'},'devDependencies':{'@react-router/dev':'7'}} | react-router.config.ts | export default { ssr: false } | site build/client *",
        "Remix          | {'scripts':{'build':'remix vite:build'},'devDependencies':{'@remix-run/dev':'2'}} | vite.config.ts | x | remix-serve ./build/server/index.js",
        "Remix, classic | {'scripts':{'build':'remix build'},'devDependencies':{'@remix-run/dev':'1'}} | remix.config.js | x | remix-serve build/index.js",
        "Astro          | {'scripts':{'dev':'astro dev','start':'astro dev','build':'astro build'},'dependencies':{'astro':'5'}} | astro.config.mjs | export default defineConfig({}) | site dist",
        "Astro, folder  | {'scripts':{'build':'astro build'},'dependencies':{'astro':'5'}} | astro.config.mjs | export default defineConfig({ outDir: './public_html' }) | site public_html",
        "Astro, server  | {'scripts':{'build':'astro build'},'dependencies':{'astro':'5'}} | astro.config.mjs | import node from '@astrojs/node' | node ./dist/server/entry.mjs",
        "SvelteKit      | {'scripts':{'dev':'vite dev','build':'vite build','preview':'vite preview'},'devDependencies':{'@sveltejs/kit':'2','vite':'7'}} | svelte.config.js | import adapter from '@sveltejs/adapter-auto' | node build",
        "SvelteKit, pages | {'scripts':{'build':'vite build'},'devDependencies':{'@sveltejs/kit':'2','vite':'7'}} | svelte.config.js | import a from '@sveltejs/adapter-static'; a({ pages: 'out', fallback: '200.html' }) | site out *",
        "Qwik           | {'scripts':{'build':'qwik build','serve':'node server/entry.node-server','start':'vite --open --mode ssr'},'devDependencies':{'@builder.io/qwik-city':'1','vite':'7'}} | src/entry.node-server.tsx | x | node server/entry.node-server",
        "Qwik, pages    | {'scripts':{'build':'qwik build','start':'vite --open --mode ssr'},'devDependencies':{'@builder.io/qwik-city':'1','vite':'7'}} | adapters/static/vite.config.ts | x | site dist",
        "NestJS         | {'scripts':{'build':'nest build','start':'nest start','start:prod':'node dist/main'},'dependencies':{'@nestjs/core':'11'}} | src/main.ts | x | node dist/main",
        "NestJS, no script | {'scripts':{'build':'nest build','start':'nest start'},'dependencies':{'@nestjs/core':'11'}} | prisma/seed.ts | x | node dist/src/main",
        "AdonisJS       | {'scripts':{'build':'node ace build','start':'node bin/server.js'},'dependencies':{'@adonisjs/core':'6'}} | bin/server.ts | x | cd build && node bin/server.js",
        "Strapi         | {'scripts':{'build':'strapi build','start':'strapi start','develop':'strapi develop'},'dependencies':{'@strapi/strapi':'5'}} | config/server.js | x | strapi start",
        "Angular        | {'scripts':{'start':'ng serve','build':'ng build'},'dependencies':{'@angular/core':'20'}} | angular.json | {\"projects\":{\"shop\":{\"architect\":{\"build\":{\"builder\":\"@angular/build:application\",\"options\":{}}}}}} | site dist/shop/browser *",
        "Angular, older | {'scripts':{'start':'ng serve','build':'ng build'},'dependencies':{'@angular/core':'14'}} | angular.json | {\"projects\":{\"shop\":{\"architect\":{\"build\":{\"builder\":\"@angular-devkit/build-angular:browser\",\"options\":{\"outputPath\":\"www\"}}}}}} | site www *",
        "Angular, server | {'scripts':{'start':'ng serve','build':'ng build','serve:ssr:shop':'node dist/shop/server/server.mjs'},'dependencies':{'@angular/core':'20'}} | angular.json | {\"projects\":{}} | node dist/shop/server/server.mjs",
        "Create React App | {'scripts':{'start':'react-scripts start','build':'react-scripts build'},'dependencies':{'react-scripts':'5'}} | src/index.js | x | site build *",
        "Vue CLI        | {'scripts':{'serve':'vue-cli-service serve','build':'vue-cli-service build'},'devDependencies':{'@vue/cli-service':'5'}} | vue.config.js | module.exports = { outputDir: 'web' } | site web *",
        "Vite, folder   | {'scripts':{'dev':'vite','build':'vite build'},'devDependencies':{'vite':'7'}} | vite.config.ts | x({ build: { outDir: 'public/app' } }) | site public/app *",
        "Vite, joined folder | {'scripts':{'build':'vite build'},'devDependencies':{'vite':'7'}} | vite.config.ts | x({ root: 'client', build: { outDir: path.resolve(__dirname, 'out', 'web') } }) | site out/web *",
        "Vite, option   | {'scripts':{'build':'vite build --outDir=site'},'devDependencies':{'vite':'7'}} | index.html | x | site site *",
        "Vite, preview  | {'scripts':{'start':'vite preview --host','build':'vite build'},'devDependencies':{'vite':'7'}} | index.html | x | site dist *",
        "Vite beside Express | {'scripts':{'dev':'vite','build':'vite build'},'dependencies':{'express':'5'},'devDependencies':{'vite':'7'}} | server.js | x.listen(1) | node server.js",
        "Served folder  | {'scripts':{'start':'serve -s build','build':'react-scripts build'},'dependencies':{'serve':'14','react-scripts':'5'}} | src/index.js | x | site build *",
        "Served folder, npx | {'scripts':{'build':'next build','start':'npx serve@latest out'},'dependencies':{'next':'16'}} | next.config.ts | export default { output: 'export' } | site out",
        "Gatsby         | {'scripts':{'start':'gatsby develop','build':'gatsby build'},'dependencies':{'gatsby':'5'}} | gatsby-config.js | x | site public",
        "Docusaurus     | {'scripts':{'start':'docusaurus start','build':'docusaurus build'},'dependencies':{'@docusaurus/core':'3'}} | docusaurus.config.js | x | site build",
        "VitePress      | {'scripts':{'docs:dev':'vitepress dev docs','docs:build':'vitepress build docs'},'devDependencies':{'vitepress':'1'}} | docs/.vitepress/config.mts | x | site docs/.vitepress/dist",
        "Eleventy       | {'scripts':{'start':'eleventy --serve','build':'eleventy'},'devDependencies':{'@11ty/eleventy':'3'}} | .eleventy.js | x | site _site",
        "Parcel         | {'scripts':{'start':'parcel index.html','build':'parcel build index.html'},'devDependencies':{'parcel':'2'}} | index.html | x | site dist *",
        "Ember          | {'scripts':{'start':'ember serve','build':'ember build'},'devDependencies':{'ember-cli':'6'}} | ember-cli-build.js | x | site dist *",
        "Expo           | {'scripts':{'start':'expo start'},'dependencies':{'expo':'54','react-native-web':'0.21'}} | app.json | {} | site dist *",
        "Storybook      | {'scripts':{'storybook':'storybook dev'},'devDependencies':{'storybook':'9'}} | .storybook/main.ts | x | site storybook-static",
        "Discord bot    | {'main':'bot.js','dependencies':{'discord.js':'14'}} | bot.js | client.login(token) | node bot.js",
        "Bun            | {'module':'index.ts','devDependencies':{'@types/bun':'1'}} | index.ts | Bun.serve({ fetch }) | bun index.ts",
      })
  void aStarterRunsAsItsMakersMeantIt(
      String name, String packageJson, String file, String text, String expected) {
    var plan = file == null ? plan(packageJson) : plan(packageJson, file, text);
    assertThat(outcome(plan)).isEqualTo(expected);
  }
}
