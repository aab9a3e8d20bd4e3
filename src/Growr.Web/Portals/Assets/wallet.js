// The borrower's wallet. It takes credentials by OpenID4VCI 1.0, and shows them by OpenID4VP 1.0.
const $ = (id) => document.getElementById(id)
const page = JSON.parse($('wallet').dataset.page)
const form = $('unlock')
const { subtle } = crypto
const ES256 = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }

// A phone's clock may be wrong, so it only measures time spans.
const opened = Date.now()
const now = () => page.now + Math.floor((Date.now() - opened) / 1000)

const utf8 = (text) => new TextEncoder().encode(text)
const encode = (data) =>
  btoa(String.fromCharCode(...new Uint8Array(data))).replace(/[+/=]/g, (c) => ({ '+': '-', '/': '_' })[c] ?? '')
const decode = (text) => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (c) => c.charCodeAt(0))
const parse = (data) => JSON.parse(new TextDecoder().decode(data))
const hash = async (text) => encode(await subtle.digest('SHA-256', utf8(text)))
const random = (length) => crypto.getRandomValues(new Uint8Array(length))
const nameOf = (code) => page.names[code] ?? code

class Refusal extends Error {}
function need (value, text, detail) {
  if (value) return value
  throw new Refusal(page.texts[text].replace('{0}', detail))
}

function send (url, options) {
  const own = `${page.publicUrl}/`
  return fetch(url.startsWith(own) ? url.slice(own.length) : url, options).catch(() => need(false, 'away'))
}

async function ask (url, options, refusal = 'link') {
  const answer = await send(url, options)
  return need(answer.ok && answer, answer.status >= 429 ? 'away' : refusal)
}

const json = async (...request) => (await ask(...request)).json()
const asForm = (fields) => ({ method: 'POST', body: new URLSearchParams(fields) })
const asJson = (body, headers) =>
  ({ method: 'POST', body: JSON.stringify(body), headers: { 'Content-Type': 'application/json', ...headers } })

async function api (query, variables) {
  const request = asJson({ query, variables }, { 'X-Growr-Browser': 1, 'Accept-Language': page.language })
  const call = async () => (await send('graphql', request)).json()
  const answer = await call()
  const hasExpired = (answer.errors?.[0].extensions ?? answer).code === 'UNAUTHENTICATED'
  return hasExpired && (await send('session', request)).ok ? call() : answer
}

async function command (name, values = {}, fields = '') {
  const list = Object.entries({ commandId: encode(random(18)), ...values })
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}`)
  const { data, errors } = await api(`mutation { ${name}(${list}) ${fields} }`)
  if (errors) throw new Refusal(errors[0].message)
  return need(data, 'away')[name]
}

// A row has a key that cannot be exported, and credentials encrypted under a PIN.
const store = (use) => new Promise((resolve, reject) => {
  const open = indexedDB.open('growr-wallet')
  open.onupgradeneeded = () => open.result.createObjectStore('wallets', { keyPath: 'did' })
  open.onsuccess = () => resolve(open.result)
  open.onerror = () => reject(open.error)
}).then((database) => new Promise((resolve, reject) => {
  const change = database.transaction('wallets', 'readwrite', { durability: 'strict' })
  const request = use(change.objectStore('wallets'))
  change.oncomplete = () => resolve(request.result)
  change.onabort = () => reject(change.error)
}).finally(() => database.close()))

const stored = async () => (await store((rows) => rows.getAll())).filter((row) => row.box)

const lockOf = async (pin, did) => subtle.deriveKey(
  { name: 'PBKDF2', hash: 'SHA-256', salt: utf8(did), iterations: 200000 },
  await subtle.importKey('raw', utf8(pin), 'PBKDF2', false, ['deriveKey']),
  { name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt'])

async function save ({ lock, held, ...row }, texts) {
  const iv = random(12)
  const box = await subtle.encrypt({ name: 'AES-GCM', iv }, lock, utf8(JSON.stringify(texts)))
  await store((rows) => rows.put({ ...row, iv, box }))
}

async function unlock (pin, did) {
  const fitting = []
  for (const row of await stored()) {
    const lock = await lockOf(pin, row.did)
    // A wrong PIN fails the decryption.
    const plain = await subtle.decrypt({ name: 'AES-GCM', iv: row.iv }, lock, row.box).catch(() => null)
    if (plain) fitting.push({ ...row, lock, held: await Promise.all(parse(plain).map(read)) })
  }
  need(fitting.length, 'pin')
  return fitting.find((one) => one.did === did) ?? need(fitting.length === 1 && fitting[0], 'twins')
}

async function read (text) {
  const [jwt, ...parts] = text.split('~').filter(Boolean)
  const payload = parse(decode(jwt.split('.')[1]))
  const disclosures = new Map(await Promise.all(parts.map(async (part) => [await hash(part), part])))
  return { ...payload, text, jwt, claims: claimsIn(payload, [], disclosures) }
}

// Lists the claims at every depth, each with the disclosure that reveals it.
function claimsIn (node, above, disclosures) {
  if (!node || typeof node !== 'object') return []
  const reveal = (digest, index) => {
    const disclosure = disclosures.get(digest)
    if (!disclosure) return []
    const [value, name] = parse(decode(disclosure)).reverse()
    return [[index ?? name, value, disclosure]]
  }
  const members = Array.isArray(node)
    ? node.flatMap((item, index) => item?.['...'] ? reveal(item['...'], index) : [[index, item]])
    : [...Object.entries(node), ...(node._sd ?? []).flatMap((digest) => reveal(digest))]
  return members.flatMap(([name, value, disclosure]) =>
    [{ path: [...above, name], value, disclosure }, ...claimsIn(value, [...above, name], disclosures)])
}

// A new credential replaces the issuer's earlier one about the same thing.
async function add (wallet, text) {
  const added = await read(text)
  need(added.cnf?.jwk?.x === wallet.jwk.x, 'link')
  const subject = ({ iss, vct, claims }) => JSON.stringify(
    [iss, vct, page.subjects[vct]?.map((name) => claims.find(({ path }) => `${path}` === name)?.value ?? random(8))])
  wallet.held = [added, ...wallet.held.filter((one) => one.text !== text && subject(one) !== subject(added))]
  await save(wallet, wallet.held.map((one) => one.text))
}

async function collect (wallet, pin) {
  for (const values of [{}, { ofGuarantees: true }]) {
    const history = await command('collectHistory', values).catch(console.error)
    if (history) await add(wallet, history)
  }
  for (const { id, text } of (await api('{ waitingCredentials { id text } }')).data?.waitingCredentials ?? []) {
    await add(wallet, text)
    need((await unlock(pin, wallet.did)).held.some((held) => held.text === text), 'failed')
    await command('confirmCredentialStored', { id })
  }
}

async function sign ({ key }, header, payload) {
  const text = [{ alg: 'ES256', ...header }, payload].map((part) => encode(utf8(JSON.stringify(part)))).join('.')
  return `${text}.${encode(await subtle.sign(ES256, key, utf8(text)))}`
}

const prove = async (wallet, aud, nonces) => sign(wallet, { typ: 'openid4vci-proof+jwt', jwk: wallet.jwk },
  { aud, iat: now(), nonce: nonces && (await json(nonces, asForm())).c_nonce })

// A private window stores a wallet too, until it closes. So an empty one must first outlive this session cookie, or a
// week where the browser restores such cookies. It gets no copy, because the key of a lost copy could hide debts.
const TRIAL = '__Host-growr-trial=1'
const hasSurvived = ({ madeAt }) => !document.cookie.includes(TRIAL) || now() >= madeAt + 7 * 86400
const emptyWalletOf = (me) => store((rows) => rows.get(me.id))

async function prepare (me) {
  const pair = await subtle.generateKey(ES256, false, ['sign'])
  const { kty, crv, x, y } = await subtle.exportKey('jwk', pair.publicKey)
  document.cookie = `${TRIAL}; Secure; Path=/`
  await store((rows) => rows.put({ did: me.id, key: pair.privateKey, jwk: { kty, crv, x, y }, madeAt: now() }))
  navigator.storage?.persist?.()
  display('trial')
}

async function move (pin, me) {
  const { key, jwk } = await emptyWalletOf(me)
  const row = { owner: me.id, key, jwk }
  const issuer = `${page.publicUrl}/openid4vci/${me.organizationId}`
  const values = { proof: await prove(row, issuer, `${issuer}/nonce`), pin, givesUp: form.givesUp.checked }
  const { did, credentials } = await command('copyRecordToWallet', values, '{ did credentials }')
  await save({ ...row, did, lock: await lockOf(pin, did) }, credentials.reverse())
  // The node keeps its copy until ours has been read back and its key signs.
  const wallet = await unlock(pin, did)
  need(wallet.did === did && await sign(wallet, {}, {}), 'failed')
  await command('finishWalletMove', { did }, '{ did }')
  for (const old of await stored()) {
    if (old.owner === me.id && old.did !== did) await store((rows) => rows.delete(old.did))
  }
  await store((rows) => rows.delete(me.id))
  navigator.storage?.persist?.()
  return wallet
}

async function take (wallet, offer) {
  const known = (name, { origin, pathname }) => json(`${origin}/.well-known/${name}${pathname.replace(/\/$/, '')}`)
  const id = offer.credential_issuer
  const issuer = await known('openid-credential-issuer', new URL(id))
  const server = await known('oauth-authorization-server', new URL(issuer.authorization_servers?.[0] ?? id))
  const grant = 'urn:ietf:params:oauth:grant-type:pre-authorized_code'
  const fields = { grant_type: grant, 'pre-authorized_code': offer.grants[grant]['pre-authorized_code'] }
  if (form.code.value) fields.tx_code = form.code.value
  offer.token ??= (await json(server.token_endpoint, asForm(fields), 'code')).access_token
  const { credentials } = await json(issuer.credential_endpoint, asJson({
    credential_configuration_id: offer.credential_configuration_ids[0],
    proofs: { jwt: [await prove(wallet, id, issuer.nonce_endpoint)] }
  }, { Authorization: `Bearer ${offer.token}` }), 'refused')
  await add(wallet, credentials[0].credential)
}

async function readRequest (link) {
  const [header, body, signature] = (await (await ask(link.get('request_uri'))).text()).split('.')
  const request = parse(decode(body))
  const [, did, name] = /^decentralized_identifier:(did:key:z(6Mk\w{44}))$/.exec(link.get('client_id'))
  const base58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'
  const number = [...name].reduce((sum, digit) => sum * 58n + BigInt(base58.indexOf(digit)), 0n)
  const key = Uint8Array.from(number.toString(16).slice(4).match(/../g), (pair) => parseInt(pair, 16))
  const { verifyAsync } = await import(`./${page.ed25519}`)
  const isSigned = decode(signature).length === 64 &&
    await verifyAsync(decode(signature), utf8(`${header}.${body}`), key, { zip215: false })
  need(isSigned && request.client_id === link.get('client_id'), 'forged')
  need(parse(decode(header)).typ === 'oauth-authz-req+jwt' && request.response_mode === 'direct_post' &&
    !request.transaction_data && now() < (request.exp ?? Infinity), 'link')
  return { ...request, did }
}

// True if one path leads to the other. Null matches any element.
const overlap = (asked, { path }) =>
  asked.path.every((name, at) => at >= path.length || path[at] === (name ?? path[at]))
const has = (held, asked) => held.claims.some((claim) =>
  claim.path.length === asked.path.length && overlap(asked, claim) && asked.values?.includes(claim.value) !== false)

function answersTo ({ meta, claims = [], claim_sets: sets, multiple }, wallet) {
  const ways = sets?.map((ids) => claims.filter(({ id }) => ids.includes(id))) ?? [claims]
  return wallet.held.filter((held) => meta.vct_values.includes(held.vct) && !(held.exp <= now())).flatMap((held) => {
    // A lender's rule may read an optional claim, so the lender judges a missing one.
    const way = ways.find((all) => all.every((asked) => has(held, asked) || !(sets || asked.values)))
    const shown = held.claims.filter((claim) => claim.disclosure && way?.some((asked) => overlap(asked, claim)))
    return way ? [[held.jwt, ...shown.map((claim) => claim.disclosure), ''].join('~')] : []
  }).slice(0, multiple ? 8 : 1)
}

async function show (wallet, { dcql_query: query, nonce, state, ...request }) {
  const wanted = new Map(query.credentials.map((one) => [one.id, one]))
  const isHeld = (id) => answersTo(wanted.get(id), wallet).length
  const ids = query.credential_sets?.filter((set) => set.required !== false)
    .flatMap(({ options }) => options.find((option) => option.every(isHeld)) ?? options[0]) ?? wanted.keys()
  // Verifiers refuse a time that is ahead or five minutes old.
  const iat = (request.iat ?? page.now) + Math.max(0, now() - page.now - 120)
  const shown = {}
  for (const id of ids) {
    need(isHeld(id), 'missing', nameOf(wanted.get(id).meta.vct_values[0]))
    shown[id] = await Promise.all(answersTo(wanted.get(id), wallet).map(async (text) =>
      text + await sign(wallet, { typ: 'kb+jwt' }, { aud: request.client_id, nonce, iat, sd_hash: await hash(text) })))
  }
  const fields = { vp_token: JSON.stringify(shown), ...state && { state } }
  if (request.growr_debts) {
    fields.growr_consent = await sign(wallet, { typ: 'growr-consent+jwt', jwk: wallet.jwk },
      { aud: request.did, nonce, iat, exp: iat + 600 })
  }
  await ask(request.response_uri, asForm(fields), 'refused')
}

function display (...states) {
  for (const part of document.querySelectorAll('[data-in]')) {
    part.hidden = !part.dataset.in.split(' ').some((state) => states.includes(state))
  }
}

const dayOf = (time) => new Date(time).toLocaleDateString(page.locale, { dateStyle: 'medium' })
const until = (time) => page.texts.until.replace('{0}', dayOf(time * 1000))
const element = (tag, ...children) => {
  const made = document.createElement(tag)
  made.append(...children)
  return made
}
const list = (id, rows) => $(id).replaceChildren(...rows.map(([types, detail]) =>
  element('li', element('span', element('b', types.map(nameOf).join(', ')), element('small', detail)))))

function wordsOf (value) {
  if (Array.isArray(value)) return ''
  if (/^-?\d+\.\d\d$/.test(value)) return Number(value).toLocaleString(page.locale, { minimumFractionDigits: 2 })
  return /^\d{4}-\d\d-\d\d$/.test(value) ? dayOf(`${value}T12:00`) : page.values[value] ?? value
}

// The items of a list are claims of their own, whose paths end with a number.
function cardOf ({ vct, exp, claims }) {
  const facts = (page.readable[vct] ?? []).flatMap((name) => {
    const found = claims.filter(({ path }) => path.filter((part) => typeof part === 'string').join('.') === name)
    const text = found.map(({ value }) => `${wordsOf(value)}`).filter(Boolean).join(', ')
    return text ? [element('li', element('span', nameOf(name)), element('span', text))] : []
  })
  const card = $('card').content.cloneNode(true)
  card.querySelector('h3').append(nameOf(vct), element('small', exp ? until(exp) : ''))
  card.querySelector('ul').append(...facts)
  return card
}

async function attempt (work, otherwise) {
  $('fields').disabled = $('fault').hidden = true
  await work().catch((fault) => {
    console.error(fault)
    $('fault').textContent = fault instanceof Refusal ? fault.message : page.texts[otherwise]
    $('fault').hidden = false
    $('fault').focus()
  })
  $('fields').disabled = false
  form.pin.value = ''
}

async function start () {
  display()
  const rows = await stored().catch(() => need(false, 'failed'))
  const { me, record } =
    (await api('{ me { id organizationId } record: creditRecord { did custodian isLinked } }')).data ?? {}
  const link = location.hash.includes('%') && new URL(decodeURIComponent(location.hash.slice(1))).searchParams
  let step = 'open'
  let asked
  if (link && rows.length) {
    step = link.has('request_uri') ? 'show' : 'take'
    asked = step === 'show'
      ? await readRequest(link)
      : JSON.parse(link.get('credential_offer')) ?? await json(link.get('credential_offer_uri'))
    $('asker').textContent = asked.client_metadata?.client_name ?? ''
    $('host').textContent = new URL(step === 'show' ? asked.response_uri : asked.credential_issuer).host
    list('asked', step === 'show'
      ? asked.dcql_query.credentials.map(({ meta, claims = [] }) =>
        [meta.vct_values, claims.map(({ path }) => nameOf(path.filter(Boolean).join('.'))).join(', ')])
      : [[asked.credential_configuration_ids, '']])
  } else if (record?.isLinked) {
    if (!rows.length) step = 'elsewhere'
  } else if (record?.custodian === 'CUSTODIAL') {
    const empty = await emptyWalletOf(me)
    step = !empty ? 'prepare' : hasSurvived(empty) ? 'move' : 'trial'
  } else if (!rows.some(({ did }) => !record || did === record.did)) step = record ? 'lost' : 'none'
  display(step, asked?.growr_debts && 'debts', asked?.growr_identity && 'identity')

  $('prepare').onclick = () => attempt(() => prepare(me), 'failed')
  const work = async () => {
    const pin = form.pin.value
    const wallet = await (step === 'move' ? move(pin, me) : unlock(pin, record?.did))
    if (wallet.did === record?.did) await collect(wallet, pin)
    if (asked) await { show, take }[step](wallet, asked)
    $('held').replaceChildren(...wallet.held.map(cardOf))
    display(`${step}-done`)
  }
  // Two tabs take turns, or one would save the wallet without what the other has added.
  form.onsubmit = () => attempt(() => navigator.locks?.request('wallet', work) ?? work(), 'failed')
}

$('back').onclick = () => history.back()
$('paste').onsubmit = ({ target }) => { location.hash = encodeURIComponent(target.link.value.trim()) }
onhashchange = () => location.hash === '#main' || location.reload()
onpageshow = ({ persisted }) => persisted && location.reload()
attempt(start, 'link')
