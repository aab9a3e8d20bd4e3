// Makes one recording of this folder with the released program that README.md names.
//   node make.mjs STORY PROGRAM
import { execFileSync, spawn } from 'node:child_process';
import { createHmac, randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { gunzipSync, gzipSync } from 'node:zlib';

const [story, program] = process.argv.slice(2);
const here = import.meta.dirname;
const work = fs.mkdtempSync(`${tmpdir()}/growr-story-`);
const children = [];
process.on('exit', () => {
  children.forEach(child => child.kill('SIGKILL'));
  fs.rmSync(work, { recursive: true, maxRetries: 5 });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

const password = 'password: "nine goats under the tree"';
const kes = amount => `{ amount: "${amount}", currency: "KES" }`;
const criteria = JSON.stringify(JSON.stringify(
  { version: 1, credentials: [{ id: 'mem', categories: ['community-membership'] }], rule: { '==': [1, 1] } }));

let shiftSeconds;
const setClock = time => shiftSeconds = Math.round((Date.parse(time) - Date.now()) / 1000);
const now = () => new Date(Date.now() + shiftSeconds * 1000);
const environment = () => ({
  ...process.env, LD_PRELOAD: fs.globSync('/usr/lib/*/faketime/libfaketimeMT.so.1')[0],
  FAKETIME: `${shiftSeconds < 0 ? '' : '+'}${shiftSeconds}`,
  FAKETIME_DONT_FAKE_MONOTONIC: '1', FAKETIME_FORCE_MONOTONIC_FIX: '0',
});

async function freePort() {
  const spare = net.createServer();
  await once(spare.listen(0, '127.0.0.1'), 'listening');
  const { port } = spare.address();
  spare.close();
  return port;
}

async function until(find) {
  for (let looks = 0; looks < 240; looks++, await pause(500)) {
    const found = await find();
    if (found) return found;
  }
  throw new Error(`Waited in vain for ${find}`);
}

// Nodes remember each other's ports, and dial them when they are opened again. No test listens on these.
let nextPeerPort = 19_471;

async function start(folder, ...options) {
  const peers = `127.0.0.1:${nextPeerPort++}`;
  const child = spawn(program, ['run', '--json', '--data', folder, '--listen', peers, '--http', '127.0.0.1:0',
    ...options], { cwd: work, env: environment(), stdio: ['ignore', 'pipe', 'inherit'] });
  children.push(child);
  const [line] = await once(createInterface(child.stdout), 'line');
  const end = async signal => {
    child.kill(signal);
    await once(child, 'exit');
    for (const name of ['faketime_shm', 'sem.faketime_sem'])
      fs.rmSync(`/dev/shm/${name}_${child.pid}`, { force: true });
  };
  return { ...JSON.parse(line), peers, end };
}

function codeOf(secret) {
  const bits = [...secret]
    .map(letter => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0')).join('');
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(now() / 30_000)));
  const key = Buffer.from(bits.match(/.{8}/g).map(byte => parseInt(byte, 2)));
  const hash = createHmac('sha1', key).update(step).digest();
  return String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
}

class Person {
  constructor(node) { this.url = node.http; }

  send(address, request) {
    const headers = { 'content-type': 'application/json' };
    if (this.accessToken) headers.authorization = `Bearer ${this.accessToken}`;
    return fetch(new URL(address, this.url), { ...request, headers });
  }

  async ask(query) {
    const answer = await (await this.send(this.url, { method: 'POST', body: JSON.stringify({ query }) })).json();
    if (!answer.data || answer.errors) throw new Error(`${query}: ${JSON.stringify(answer)}`);
    return Object.values(answer.data)[0];
  }

  change(field, values, part = '__typename') {
    return this.ask(`mutation { ${field}(commandId: "${randomUUID()}" ${values}) { ${part} } }`);
  }

  async first(list, field) {
    return (await this.ask(`{ ${list} { edges { node { ${field} } } } }`)).edges[0]?.node[field];
  }

  async enter(field, values) {
    return Object.assign(this, await this.change(field, values, 'accessToken refreshToken'));
  }

  async secure() {
    this.secret = (await this.change('beginSecondFactor', '', 'secret')).secret;
    const { signedIn } = await this.change(
      'confirmSecondFactor', `code: "${codeOf(this.secret)}"`, 'signedIn { accessToken refreshToken }');
    return Object.assign(this, signedIn);
  }

  async invite(node, way, email, values) {
    const { otp } = await this.change('addMember', `member: { ${values}, email: "${email}" }`, 'otp');
    return new Person(node).enter(way, `email: "${email}", otp: "${otp}", ${password}`);
  }

  async download(path) {
    const file = await this.send(path);
    if (!file.ok) throw new Error(`${path}: ${await file.text()}`);
    return file.text();
  }
}

const operatorOf = node => new Person(node).enter(
  'registerOperator', `setupCode: "${node.setupCode}", name: "O", email: "operator@node.example", ${password}`);

const adminOf = async (node, operator, organization, email) => (await operator.invite(node, 'registerOriginator',
  email, `type: ORIGINATOR_ADMIN, name: "Amina", organizationId: "${organization}"`)).secure();

const found = async (operator, name) => (await operator.change('createOrganization', `organization: { name: "${name}",
  legalName: "${name} Cooperative", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }`,
'id')).id;

const offer = async (admin, name) => (await admin.change('createProject', `offer: { name: "${name}", isPublic: true,
  startDate: "2020-01-01", endDate: "2099-12-31", amount: ${kes(900000)}, eligibilityCriteria: ${criteria},
  loanMinDuration: 3, loanMaxDuration: 12, loanMinAmount: ${kes(5000)}, loanMaxAmount: ${kes(50000)},
  loanTerms: { type: DECLINING, interestRate: "18" } }`, 'key')).key;

// RocksDB's own log names this machine.
const pack = (name, folder, ...options) => execFileSync('tar',
  ['-czf', `${here}/${name}.tar.gz`, '-C', `${work}/${folder}`, '--exclude=LOG*', ...options, '.']);

const note = (facts, name = story) =>
  fs.writeFileSync(`${here}/${name}.json.gz`, gzipSync(JSON.stringify({ at: now(), ...facts }, null, 1)));

async function deletion() {
  setClock('2026-03-05T08:00:00Z');
  const node = await start('node');
  const operator = await (await operatorOf(node)).secure();
  const stays = await found(operator, 'Stays');
  const admin = await adminOf(node, operator, stays, 'admin@stays.example');
  await offer(admin, 'Stays goats');
  const leaves = await found(operator, 'Leaves');
  await offer(await adminOf(node, operator, leaves, 'admin@leaves.example'), 'Leaves goats');
  await node.end('SIGKILL');
  pack(story, 'node');
  note({ stays, leaves, operatorToken: operator.refreshToken, adminToken: admin.refreshToken });
}

async function march() {
  const months = JSON.parse(gunzipSync(fs.readFileSync(`${here}/../format-3/months.json.gz`)));
  fs.mkdirSync(`${work}/node`);
  execFileSync('tar', ['-xzf', `${here}/../format-3/months.tar.gz`, '-C', `${work}/node`]);
  setClock(new Date(Date.parse(months.at) + 300_000).toISOString());
  const node = await start('node');
  const admin = await new Person(node).enter(
    'loginByEmail', `email: "amina@ahero.example", ${password}, secondFactor: "${codeOf(months.secret)}"`);
  await admin.change('moveBusinessDate', 'to: "2028-04-02"');
  await admin.change('proposeMonthClosing', 'month: "2028-03-01"');
  const exported = {};
  for (const query of ['from=2028-03-01&until=2028-03-31&chart=full', 'from=2028-03-01', ''])
    for (const path of [`/export/balances.csv?${query}`, `/export/journal.csv?${query}`])
      exported[path] = await admin.download(path);
  await node.end('SIGTERM');
  pack(story, 'node', '--exclude=./cores');
  note({ today: '2028-04-02', secret: months.secret, exported });
}

async function issuer() {
  setClock('2026-03-05T08:00:00Z');
  const node = await start('node', '--network', 'test');
  const operator = await operatorOf(node);
  const organization = await found(operator, 'Lakeside');
  const admin = await adminOf(node, operator, organization, 'amina@lakeside.example');
  const phone = 'phone: "+254733000001"';
  const { otp, user } =
    await admin.change('addMember', `member: { type: BORROWER, name: "Amina", ${phone} }`, 'otp user { id }');
  await new Person(node).enter('registerBorrower', `${phone}, otp: "${otp}", pin: "4829"`);
  await admin.change('issueVC', `credential: { category: "community-membership", borrowerId: "${user.id}", claims: {
    organization_did: "did:web:coop.example", role: "MEMBER", member_since: "2021-05-20", standing: "GOOD" } }`);
  await node.end('SIGTERM');
  pack(story, 'node');
  note({ organization });
}

const network = ['--network', 'test', '--visit-every', '1', '--ask-loopback', '--http-user-rate', '0'];

async function invest(fund, host) {
  const fundOperator = await operatorOf(fund);
  await fundOperator.change('setNodeTrust', `did: "${host.nodeDid}", trust: TRUSTED`);
  const investor = await fundOperator.invite(
    fund, 'registerInvestor', 'desk@heron.example', 'type: INVESTOR, name: "Heron Fund"');

  const operator = await operatorOf(host);
  const organization = await found(operator, 'Lakeside Growers');
  const admin = await adminOf(host, operator, organization, 'amina@lakeside.example');
  const project = await offer(admin, 'Dairy goats');
  await admin.change('addProjectFunding', `key: "${project}", source: { id: "own", type: BANK, networkName: BANK,
    tokenName: "KES", tranche: JUNIOR, bank: { name: "Lakeside", account: "0110 4422 9001" },
    fundingMinAmount: ${kes(1000)}, fundingMaxAmount: ${kes(900000)} }`);
  await admin.change('activateProject', `key: "${project}"`);

  const seen = field => investor.first('remoteIntents(refresh: true)', field);
  const reach = status => until(async () => await seen('status') === status && !await seen('waitingStep'));
  const lender = await until(() => investor.first('networkProjects', 'organizationDid'));
  const { id } = await investor.change('requestRemoteInvitation',
    `organizationDid: "${lender}", projectKey: "${project}", message: "We lend to dairy farmers."`, 'id');
  await reach('REQUESTED');
  const intent = `intentId: "${await seen('intentId')}"`;
  await admin.change('approveInvestor', intent);
  await reach('INVITED');
  await investor.change('acceptRemoteInvitation',
    `id: "${id}", commitment: { amount: ${kes(5000)}, sourceId: "own", investorAddress: "7788 0012" }`);
  await reach('CONFIRMED');
  const hash = `contractHash: "${await seen('contractHash')}"`;
  await investor.change('signRemoteContract', `id: "${id}", ${hash}, ${password}`);
  await reach('SIGNED');
  await admin.change('countersignContract', `${intent}, ${hash}`);
  await admin.change('fund', `projectKey: "${project}",
    funding: { sourceId: "own", amount: ${kes(5000)}, ${intent}, proof: "FT 91", valueDate: "2026-02-01" }`);
  await reach('FUNDED');
  await until(async () => (await seen('receipts')).length);
  return { operator, organization, admin, lender, project };
}

async function investor() {
  setClock('2026-03-05T08:00:00Z');
  const fund = await start('fund', ...network);
  const host = await start('lender', ...network, '--join', fund.peers);
  const { lender } = await invest(fund, host);
  await host.end('SIGTERM');
  await fund.end('SIGTERM');
  const name = `investor-${`${execFileSync(program, ['--version'])}`.match(/^[\d.]+/)}`;
  pack(name, 'fund');
  note({ lender }, name);
}

// The server has the members' clock, or they would not join.
async function startPostgres() {
  const tools = fs.globSync('/usr/lib/postgresql/*/bin').sort().at(-1);
  const port = `${await freePort()}`;
  const asOwner = ['--reuid=postgres', '--regid=postgres', '--clear-groups'];
  fs.chmodSync(work, 0o755);
  fs.mkdirSync(`${work}/server`);
  execFileSync('chown', ['postgres', `${work}/server`]);
  execFileSync('setpriv', [...asOwner, `${tools}/initdb`, '-D', 'server', '-U', 'growr', '-A', 'trust', '--no-sync',
    '-E', 'UTF8', '--locale=C'], { cwd: work });
  const shifted = Object.entries(environment()).filter(([name]) => /FAKETIME|LD_PRELOAD/.test(name));
  const server = spawn('setpriv', [...asOwner, 'env', ...shifted.map(pair => pair.join('=')), `${tools}/postgres`,
    '-D', 'server', '-p', port, '-k', '', '-h', '127.0.0.1'], { cwd: work });
  children.push(server);
  for await (const line of createInterface(server.stderr))
    if (line.includes('ready to accept')) break;
  server.stderr.resume();
  return {
    database: `Host=127.0.0.1;Port=${port};Username=growr;Database=postgres`,
    dump: () => execFileSync(`${tools}/pg_dump`,
      ['-h', '127.0.0.1', '-p', port, '-U', 'growr', '--inserts', '--no-owner', 'postgres'], { maxBuffer: 1e8 }),
    end: () => (server.kill('SIGINT'), once(server, 'exit')),
  };
}

async function cluster() {
  setClock('2026-03-05T08:00:00Z');
  const server = await startPostgres();
  const fund = await start('fund', ...network, '--mirror');
  fs.mkdirSync(`${work}/cluster`);
  fs.writeFileSync(`${work}/cluster/shared.key`, randomBytes(32), { mode: 0o600 });
  const member = await start('cluster/kisumu', ...network, '--database', server.database, '--member', 'kisumu',
    '--key-file', 'cluster/shared.key', '--cluster', `127.0.0.1:${await freePort()}`, '--join', fund.peers);
  const { operator, organization, admin, lender, project } = await invest(fund, member);
  const second = await adminOf(member, operator, organization, 'baraka@lakeside.example');
  const closing = await admin.change('proposeMonthClosing', 'month: "2026-02-01"', 'id');
  await second.change('confirmMonthClosing', `id: "${closing.id}"`);
  let closedMonth = '';
  for (const name of ['loans', 'payments', 'funding', 'journal', 'balances'])
    closedMonth += await admin.download(`/export/${name}.csv?from=2026-02-01&until=2026-02-28`);
  await member.end('SIGTERM');
  await fund.end('SIGTERM');
  // Commands of psql begin with a backslash, and the test has no psql.
  fs.writeFileSync(`${work}/cluster/postgres.sql`, `${server.dump()}`.replace(/^\\.*\n/gm, ''));
  await server.end();
  pack('cluster', 'cluster');
  pack('cluster-fund', 'fund');
  note({ organization, lender, project, secret: admin.secret, closedMonth });
}

await { deletion, march, issuer, investor, cluster }[story]();
process.exit();
