// Writes a word into each of its databases and reads it again, when it is asked to; tells which of them it has.
const fs = require('node:fs');
const http = require('node:http');
const mysql = require('mysql2/promise');
const { MongoClient } = require('mongodb');
const pg = require('pg');
const redis = require('redis');

const open = {
  async mysql(url) {
    const connection = await mysql.createConnection(url);
    await connection.query('CREATE TABLE IF NOT EXISTS words (word VARCHAR(50))');
    return {
      write: (word) => connection.query('INSERT INTO words VALUES (?)', [word]),
      clear: () => connection.query('DELETE FROM words'),
      read: async () => (await connection.query('SELECT word FROM words'))[0].map((row) => row.word),
      close: () => connection.end(),
    };
  },
  async mongo(url) {
    const client = await new MongoClient(url, { serverSelectionTimeoutMS: 5000 }).connect();
    const words = client.db('agent').collection('words');
    return {
      write: (word) => words.insertOne({ word }),
      commit: (word) => client.withSession((session) => session.withTransaction(() => words.insertOne({ word }, { session }))),
      clear: () => words.deleteMany({}),
      read: async () => (await words.find().toArray()).map((row) => row.word),
      close: () => client.close(),
    };
  },
  async postgres(url, action) {
    // As programs for Heroku do. The others connect with the URL alone.
    const client = new pg.Client(action === 'tls' ? { connectionString: url, ssl: { rejectUnauthorized: false } } : url);
    await client.connect();
    await client.query("CREATE EXTENSION IF NOT EXISTS vector; CREATE TABLE IF NOT EXISTS words (word text, meaning vector DEFAULT '[3,4]')");
    return {
      write: (word) => client.query('INSERT INTO words VALUES ($1)', [word]),
      clear: () => client.query('DELETE FROM words'),
      read: async () => (await client.query('SELECT word FROM words')).rows.map((row) => row.word),
      close: () => client.end(),
    };
  },
  async redis(url) {
    const client = redis.createClient({ url, socket: { reconnectStrategy: false } });
    client.on('error', () => {});
    await client.connect();
    return {
      write: (word) => client.rPush('words', word),
      clear: () => client.del('words'),
      read: () => client.lRange('words', 0, -1),
      close: () => client.quit(),
    };
  },
};

// Numbers rows at 100 a second, between /orders/start and /orders/stop. /orders/stored/N counts those up to N, and all.
let acknowledged = 0, ordering = false;
const orders = {
  async start() {
    const connection = await mysql.createConnection(process.env.MYSQL_URL);
    await connection.query('CREATE TABLE orders (id INT PRIMARY KEY, filler BLOB)');
    await connection.query('CREATE VIEW ids AS SELECT id FROM orders');
    const began = Date.now();
    ordering = true;
    (async () => {
      while (ordering) {
        // Only the first rows are large. Otherwise each slow dump would make the next one larger and slower.
        const fillerBytes = acknowledged < 5000 ? 1000 : 1;
        await connection.query('INSERT INTO orders VALUES (?, RANDOM_BYTES(?))', [acknowledged + 1, fillerBytes]);
        acknowledged++;
        await new Promise((resolve) => setTimeout(resolve, Math.max(0, began + acknowledged * 10 - Date.now())));
      }
      await connection.end();
    })();
  },
  stop: () => (ordering = false),
  acknowledged: () => acknowledged,
  async stored(last) {
    const connection = await mysql.createConnection(process.env.MYSQL_URL);
    const [[counts]] = await connection.query('SELECT SUM(id <= ?) early, COUNT(*) total FROM ids', [Number(last)]);
    await connection.end();
    return `${counts.early} of ${counts.total}`;
  },
};

const server = http.createServer(async (request, response) => {
  const [, kind, action, word] = request.url.split('/');
  try {
    if (kind === 'orders') {
      response.end(String(await orders[action](word)));
      return;
    }
    if (kind === 'note') {
      if (action === 'write') fs.writeFileSync('/data/note', word, { mode: 0o600 });
      response.end(fs.readFileSync('/data/note'));
      return;
    }
    if (!open[kind]) {
      response.end(Object.keys(open).filter((name) => process.env[`${name.toUpperCase()}_URL`]).join(' '));
      return;
    }
    let url = process.env[`${kind.toUpperCase()}_URL`];
    if (action === 'anonymous') {
      url = url.replace(/\/\/[^@]*@/, kind === 'mysql' ? '//agent@' : '//').replace(/\?.*/, '');
    }
    const database = await open[kind](url, action);
    try {
      if (action === 'write') await database.write(word);
      if (action === 'commit') await database.commit(word);
      if (action === 'clear') await database.clear();
      response.end((await database.read()).join(' '));
    } finally {
      await database.close();
    }
  } catch (error) {
    response.statusCode = 500;
    response.end(String(error.message));
  }
});
server.listen(process.env.PORT);
process.on('SIGTERM', () => server.close());
