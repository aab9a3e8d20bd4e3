// The books of a cluster as Holepunch's packages see them, for Growr.Chaos.Tests.
// usage: node witness.mjs COMMAND KEY_FILE TENANT,... HOST:PORT,... [LENGTHS]
//   keys     prints the keys of all books
//   follow   prints each signed head, and { conflict } for whatever contradicts one, until it is killed
//   read     copies all books from each peer, up to LENGTHS (JSON, by key); prints all heads, and one peer's books
import fs from 'node:fs'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import Corestore from 'corestore'
import Hyperbee from 'hyperbee'
import Hypercore from 'hypercore'
import { print } from './lines.mjs'

const [command, keyFile, tenants, peers, lengths] = process.argv.slice(2)
const folder = () => fs.mkdtempSync(path.join(os.tmpdir(), 'witness-'))
const hex = (bytes) => bytes.toString('hex')

const deriveBooks = async () => {
  const keys = new Corestore(folder(), { primaryKey: fs.readFileSync(keyFile), unsafe: true })
  const books = []
  for (const tenant of tenants.split(',')) {
    for (const kind of ['projects', 'loans', 'funding', 'payments']) {
      for (const isPublic of [true, false]) {
        const name = `books/${tenant}/${kind}/${isPublic ? 'public' : 'encrypted'}`
        const { publicKey } = await keys.createKeyPair(name)
        const { secretKey } = await keys.namespace('block encryption').createKeyPair(name)
        const key = Hypercore.key({ version: 1, signers: [{ publicKey }] })
        books.push({ name, tenant, isPublic, key, encryption: isPublic ? null : { key: secretKey.subarray(0, 32) } })
      }
    }
  }
  await keys.close()
  return books
}

const dial = (store, peer) => {
  const [host, port] = peer.split(':')
  const socket = net.connect(Number(port), host)
  const stream = store.replicate(true)
  for (const end of [socket, stream]) end.on('error', () => socket.destroy()) // members come and go
  socket.once('close', () => { stream.destroy(); setTimeout(dial, 500, store, peer) })
  stream.pipe(socket).pipe(stream)
}

const copy = async (books, from) => {
  const store = new Corestore(folder())
  const cores = books.map(({ key, encryption }) => store.get({ key, encryption }))
  for (const [index, core] of cores.entries()) {
    await core.ready()
    for (const event of ['conflict', 'truncate', 'verification-error']) {
      core.on(event, (what) => print({ conflict: `${event} in ${books[index].name}: ${what}` }))
    }
  }
  for (const peer of from) dial(store, peer)
  return cores
}

const printHead = async (core) => {
  const { length, fork } = core
  if (length > 0) print({ book: hex(core.key), length, fork, treeHash: hex(await core.treeHash(length)) })
}

const printBook = async (core, { tenant, isPublic }) => {
  const [treeHashes, rows] = [[], []]
  for (let length = 1; length <= core.length; length++) treeHashes.push(hex(await core.treeHash(length)))
  const bee = new Hyperbee(core, { keyEncoding: 'utf-8', valueEncoding: 'json' })
  for await (const { type, key, value } of core.length > 0 ? bee.createHistoryStream() : []) {
    if (type === 'put') rows.push({ key, value })
  }
  print({ key: hex(core.key), tenant, isPublic, treeHashes, rows })
}

const read = async (books, peer, isFirst) => {
  for (const [index, core] of (await copy(books, [peer])).entries()) {
    const end = JSON.parse(lengths)[hex(core.key)] ?? 0
    const late = setTimeout(() => {
      throw new Error(`${peer} serves ${core.contiguousLength} of ${end} blocks of ${books[index].name}`)
    }, 120_000)
    core.on('download', () => late.refresh())
    await core.download({ start: 0, end }).done()
    clearTimeout(late)
    await printHead(core)
    if (isFirst) await printBook(core, books[index])
  }
}

const books = await deriveBooks()
if (command === 'follow') {
  for (const core of await copy(books, peers.split(','))) core.on('append', () => printHead(core))
} else {
  if (command === 'keys') print(books.map(({ key }) => hex(key)))
  else await Promise.all(peers.split(',').map((peer, index) => read(books, peer, index === 0)))
  process.stdout.write('', () => process.exit(0))
}
