// Copies a public book from one node, prints its rows, and follows it.
//   npm install hypercore hyperbee
//   node examples/read-book.mjs BOOK_KEY 127.0.0.1 PORT
import net from 'net'
import Hypercore from 'hypercore'
import Hyperbee from 'hyperbee'
const [key, host, port] = process.argv.slice(2)
const core = new Hypercore('./copy', key)
await core.ready()
const stream = core.replicate(true)
stream.pipe(net.connect(+port, host)).pipe(stream)
await core.update({ wait: true })
const book = new Hyperbee(core, { keyEncoding: 'utf-8', valueEncoding: 'json' })
for await (const { key, value } of book.createReadStream()) console.log(key, value)
for await (const { key } of book.createHistoryStream({ gte: book.version, live: true })) console.log('written', key)
