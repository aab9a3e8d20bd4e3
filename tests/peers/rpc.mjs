// Nodes of HyperDHT, all on this machine, that do as they are told. Commands on stdin are { "do": one of the actions below, … }; a node
// goes by its number, in the order in which they were started. The end of stdin ends them.
import b4a from 'b4a'
import dgram from 'node:dgram'
import HyperDHT from 'hyperdht'
import { commands, print } from './lines.mjs'

const host = '127.0.0.1'
const nodes = []
const hex = (bytes) => b4a.toString(bytes, 'hex')
const state = (node) => ({ port: node.address().port, id: node.id && hex(node.id), ephemeral: node.ephemeral, firewalled: node.firewalled, known: node.nodes.toArray().map(({ port }) => port) })
const add = async (node) => {
  nodes.push(node)
  await node.fullyBootstrapped()
  return state(node)
}
// Without a list of its own a node would go to the public network.
const options = (bootstrap, more) => {
  if (!bootstrap?.length) throw new Error('bootstrap ports are required')
  // Any free port: by default the next node of another test takes that of a stopped one, and answers in its name.
  return { host, port: [0, 0], bootstrap: bootstrap.map((port) => ({ host, port })), ...more }
}
const freePort = () => new Promise((resolve) => {
  const socket = dgram.createSocket('udp4').bind(0, host, () => { const { port } = socket.address(); socket.close(() => resolve(port)) })
})

const actions = {
  first: async () => add(HyperDHT.bootstrapper(await freePort(), host, { host, bootstrap: [] })),
  full: async ({ bootstrap, count = 1, atOnce = false }) => {
    const joining = []
    for (let i = 0; i < count; i++) {
      joining.push(add(new HyperDHT(options(bootstrap, { ephemeral: false, firewalled: false }))))
      if (!atOnce) await joining[i]
    }
    await Promise.all(joining)
    return { nodes: nodes.map(state) }
  },
  guest: ({ bootstrap }) => add(new HyperDHT(options(bootstrap, { ephemeral: true, firewalled: true, quickFirewall: false }))),
  state: ({ node }) => state(nodes[node]),
  // Requests are what a walk costs: each node is asked once here, where nothing is lost.
  find: async ({ node, target }) => {
    const query = nodes[node].findNode(b4a.from(target, 'hex'))
    await query.finished()
    return { asked: query.successes + query.errors, closest: query.closestNodes.map(({ port }) => port) }
  },
  put: async ({ node, value }) => ({ hash: hex((await nodes[node].immutablePut(b4a.from(value))).hash) }),
  get: async ({ node, hash }) => ({ value: b4a.toString((await nodes[node].immutableGet(b4a.from(hash, 'hex')))?.value ?? b4a.alloc(0)) }),
  ping: async ({ node, port }) => { const { to } = await nodes[node].ping({ host, port }); return { seenAs: to.port } },
  stop: async ({ node }) => { await nodes[node].destroy() }
}

for await (const command of commands()) {
  try {
    print(await actions[command.do](command) ?? {})
  } catch (error) {
    print({ error: String(error?.stack ?? error) })
  }
}
await Promise.all(nodes.map((node) => node.destroy({ force: true })))
process.exit(0)
