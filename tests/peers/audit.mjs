// Audits an investors' book from a peer over TCP, by the rules of docs/reference/risk.md, and prints one line.
// Usage: node audit.mjs HOST PORT KEY LENGTH MONTH SIZE SEED
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import Hypercore from 'hypercore'
import Hyperbee from 'hyperbee'
import { print } from './lines.mjs'

const [host, port, key, length, month, size, seed] = process.argv.slice(2)
const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'audit-'))
process.on('exit', () => fs.rmSync(directory, { recursive: true, force: true }))

const core = new Hypercore(directory, key)
await core.ready()
const stream = core.replicate(true)
stream.pipe(net.connect(Number(port), host)).pipe(stream)
while (core.length < Number(length)) await new Promise((resolve) => core.once('append', resolve))

// A Hyperbee gives its rows in the order of their keys, which end with the reference.
const bee = new Hyperbee(core, { keyEncoding: 'utf-8', valueEncoding: 'json' }).checkout(Number(length))
const loans = []
for await (const { value } of bee.createReadStream({ gt: 'l/', lt: 'l0' })) loans.push(value)

const units = (amount) => BigInt(amount.replace('.', ''))
const sum = (rows, field) => rows.reduce((all, row) => all + units(row[field]), 0n)
const months = (text) => 12 * Number(text.slice(0, 4)) + Number(text.slice(5))

const running = loans.filter((loan) => ['DISBURSED', 'DEFAULTED'].includes(loan.status))
const principal = sum(running, 'outstandingPrincipal')
const isRecent = (loan) => loan.writtenOffIn && months(month) - months(loan.writtenOffIn) < 12
const lost = sum(loans.filter(isRecent), 'writtenOff')
const atRisk = lost + sum(running.filter((loan) => loan.isAtRisk), 'outstandingPrincipal')

const sample = new Set()
for (let draw = 0; draw < Number(size); draw++) {
  let left = BigInt('0x' + createHash('sha256').update(`${seed}:${draw}`).digest('hex')) % principal
  sample.add(running.find((loan) => (left -= units(loan.outstandingPrincipal)) < 0n).loanRef)
}

print({
  treeHash: (await core.treeHash(Number(length))).toString('hex'),
  atRisk: Number(atRisk),
  atRiskPercent: Number((100n * atRisk + principal + lost - 1n) / (principal + lost)),
  sample: [...sample]
})
process.exit(0)
