// JSON, one value a line: commands on stdin, answers on stdout.
import { flushCompileCache } from 'node:module'
import readline from 'node:readline'

// Libraries that speak up do so on stderr.
console.log = console.error

// Node.js stores compiled modules for the next start when it ends, but tests kill their peers.
setImmediate(flushCompileCache)

export const print = (value) => process.stdout.write(JSON.stringify(value) + '\n')

export const commands = async function * () {
  for await (const line of readline.createInterface({ input: process.stdin })) yield JSON.parse(line)
}
