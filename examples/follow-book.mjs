// Finds a public book by its key, prints its rows, and follows it.
//   npm install hyperswarm hyperdht hypercore hyperbee
//   node examples/follow-book.mjs BOOK_KEY 127.0.0.1:49737
import Hyperswarm from 'hyperswarm'
import HyperDHT from 'hyperdht'
import Hypercore from 'hypercore'
import Hyperbee from 'hyperbee'
const [key, bootstrap] = process.argv.slice(2)
const core = new Hypercore('./copy', key)
await core.ready()
// Between machines, omit the host. Without bootstrap it would join Holepunch's public network.
const swarm = new Hyperswarm({ dht: new HyperDHT({ bootstrap: [bootstrap], host: '127.0.0.1' }) })
await swarm.dht.fullyBootstrapped()
swarm.on('connection', (stream) => core.replicate(stream))
const done = core.findingPeers()
swarm.join(core.discoveryKey, { server: false, client: true })
swarm.flush().then(done, done)
await core.update({ wait: true })
const book = new Hyperbee(core, { keyEncoding: 'utf-8', valueEncoding: 'json' })
for await (const { key, value } of book.createReadStream()) console.log(key, value)
for await (const { key } of book.createHistoryStream({ gte: book.version, live: true })) console.log('written', key)
