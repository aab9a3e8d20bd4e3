// A collection sheet is an ordinary form. This keeps its page and each typed amount on the phone, and sends the amounts
// until the node has them. Pages have names, so growr.js and offline.js delete them. Amounts have none, and stay.
const DAY = 86400000, PAGE_DAYS = 14, SENT_DAYS = 30, ANSWER_MS = 30000, RETRY_MS = 60000
const person = document.body.dataset.person
const addressOf = (id = '') => new URL(`office/sheets/${id}`, document.baseURI).href
const one = (selector, within = document) => within.querySelector(selector)
const all = (selector, within = document) => [...within.querySelectorAll(selector)]
const parsed = (text) => new DOMParser().parseFromString(text, 'text/html')
const sheet = one('[data-sheet]'), here = sheet && sheet.dataset.sheet, form = one('[data-name=sheet]')
const boxes = form ? all('input:not([type=hidden])', form) : []

// Amounts. A record is typed, waiting, refused or sent. Unlike localStorage, a strict transaction outlives a crash.

let database

async function transact (mode, work) {
  database = database || new Promise((resolve, reject) => {
    const open = indexedDB.open('sheets')
    open.onupgradeneeded = () => open.result.createObjectStore('amounts', { keyPath: ['person', 'id'] })
    open.onsuccess = () => resolve(open.result)
    open.onerror = () => reject(open.error)
  })
  const turn = (await database).transaction('amounts', mode, { durability: 'strict' })
  const asked = work(turn.objectStore('amounts'))
  return new Promise((resolve, reject) => {
    turn.oncomplete = () => resolve(asked.result)
    turn.onabort = () => reject(turn.error)
  })
}

const everyRecord = () => transact('readonly', (store) => store.getAll())
const ownRecords = async () => (await everyRecord()).filter((record) => record.person === person)
const forget = (record) => transact('readwrite', (store) => store.delete([record.person, record.id]))

function change (id, changed) {
  return transact('readwrite', (store) => {
    const found = store.get([person, id])
    found.onsuccess = () => {
      const before = found.result || { person, id, day: sheet.dataset.day, amounts: {} }
      store.put(Object.assign(before, changed(before), { at: Date.now() }))
    }
    return found
  })
}

// Pages

const canKeepPages = Boolean(window.caches && navigator.serviceWorker)
// Opened once, so that a page which arrives during signing out goes into a cache that is already deleted.
const pages = canKeepPages && caches.open(`sheets/${person}`)

// Null unless the node itself has answered in time. A carrier's page also has the status 200.
async function load (address, request) {
  const loaded = fetch(address, { credentials: 'same-origin', ...request }).then(async (answer) => {
    const text = await answer.text(), page = parsed(text)
    return answer.status < 500 && one('#main', page) ? { answer, text, page } : null
  })
  return Promise.race([loaded.catch(() => null), new Promise((resolve) => setTimeout(resolve, ANSWER_MS, null))])
}

const isOwn = (page) => page.body.dataset.person === person

async function put (address, body, answer) {
  const headers = { 'Kept-Until': Date.now() + PAGE_DAYS * DAY }
  for (const name of ['Content-Type', 'Content-Security-Policy']) headers[name] = answer.headers.get(name)
  await (await pages).put(address, new Response(body, { headers }))
}

// The files come first, so that a page which is kept is whole.
async function keep (address) {
  const loaded = await load(address)
  if (!loaded || !isOwn(loaded.page)) return
  if (address !== addressOf() && one('[data-sheet]:not([data-status=Open])', loaded.page)) return drop(address)
  if (!loaded.answer.ok) return
  for (const link of all('link, script', loaded.page)) {
    const file = new URL(link.getAttribute('href') || link.getAttribute('src'), document.baseURI).href
    const answer = await fetch(file)
    if (!answer.ok) throw new Error(`${file} has the status ${answer.status}.`)
    await put(file, await answer.blob(), answer)
  }
  await put(address, loaded.text, loaded.answer)
}

async function drop (address) {
  if (canKeepPages) await (await pages).delete(address)
}

async function keptIds () {
  const kept = canKeepPages ? await (await pages).keys() : []
  return kept.filter(({ url }) => url.startsWith(addressOf())).map(({ url }) => url.slice(addressOf().length))
    .filter(Boolean)
}

async function keepAll (ids) {
  if (!canKeepPages || ids.length === 0) return
  await navigator.serviceWorker.register('offline.js', { scope: 'office' })
  await navigator.serviceWorker.ready
  for (const id of ['', ...ids]) await keep(addressOf(id))
}

// Sending

const troubles = new Map()
let sending = Promise.resolve()

function sendWaiting () {
  const sendAll = async () => {
    for (const record of await ownRecords()) if (record.state === 'waiting') await send(record)
    await show()
  }
  return (sending = sending.then(sendAll).catch(fail))
}

// The node takes the same amounts twice as once, so a lost answer needs only another try.
async function send ({ id, amounts }) {
  troubles.set(id, 'sending')
  await show()
  // The token of the kept page may be of an earlier session.
  const fresh = await load(addressOf(id))
  if (!fresh || !isOwn(fresh.page)) return void troubles.set(id, fresh && fresh.answer.ok ? 'out' : 'waiting')
  const body = new URLSearchParams({ ...amounts, form: 'sheet', token: one('[name=token]', fresh.page).value })
  const sent = await load(addressOf(id), { method: 'POST', body })
  troubles.delete(id)
  const named = sent && one(`[data-sheet="${id}"]`, sent.page)
  if (!named) return
  if (one('#problem', sent.page)) {
    await change(id, (now) => now.state === 'waiting' && { state: 'refused' })
    if (id === here) showRefusal(sent.page)
  } else if (named.dataset.status !== 'Open') {
    await change(id, () => ({ state: 'sent', amounts }))
    await drop(addressOf(id))
    if (id === here) location.reload()
  }
}

// What the person sees. The texts are in the page, in their language.

function say (state, within) {
  for (const text of all('[data-state]', within)) text.hidden = text.dataset.state !== state
}

function fail (fault) {
  const status = one('[data-keeping]')
  if (status) say('broken', status)
  console.error(fault)
}

function showRefusal (page) {
  all('#problem').forEach((old) => old.remove())
  const problem = one('#problem', page)
  sheet.before(problem)
  for (const box of boxes) {
    box.removeAttribute('aria-invalid')
    if (one(`[name="${box.name}"][aria-invalid]`, page)) box.setAttribute('aria-invalid', 'true')
  }
  problem.scrollIntoView({ block: 'center' })
}

// Only a help for counting. The node reads more ways to write an amount, and checks the total.
function showSum () {
  const typed = boxes.filter((box) => box.name !== 'total').map((box) => box.value.replace(/\s/g, '')).filter(Boolean)
  const cents = typed.reduce((sum, text) =>
    sum + (/^\d+([.,]\d\d?)?$/.test(text) ? Math.round(text.replace(',', '.') * 100) : NaN), 0)
  one('[data-sum]').hidden = !(cents > 0)
  one('[data-sum] b').textContent = (cents / 100)
    .toLocaleString(document.documentElement.lang, { minimumFractionDigits: cents % 100 ? 2 : 0 })
}

async function showList (list, records, kept) {
  const rows = []
  for (const id of new Set([...records.map((record) => record.id), ...kept])) {
    const row = one('template', list).content.cloneNode(true), record = records.find((own) => own.id === id)
    const page = kept.includes(id) && parsed(await (await (await pages).match(addressOf(id))).text())
    one('a', row).href = addressOf(id)
    if (page) one('a', row).textContent = one('h1 span', page).textContent
    one('small', row).textContent = page ? one('[data-sheet]', page).dataset.day : record.day
    say(record ? record.state : 'ready', row)
    rows.push(row)
  }
  one('ul', list).textContent = ''
  one('ul', list).append(...rows)
  one('.empty', list).hidden = rows.length > 0
}

function stateHere (record, kept) {
  if (!record) return kept.includes(here) ? 'ready' : null
  if (record.state === 'waiting') return troubles.get(here) || 'waiting'
  if (record.state === 'sent') return form && isRestored ? 'lost' : null
  return form ? record.state : 'other'
}

async function show () {
  const [records, kept] = [await ownRecords(), await keptIds()]
  const [list, status, round] = [one('[data-kept]'), one('[data-keeping]'), idsOfRound()]
  one('[data-unsent]').hidden = Boolean(list) || !records.some(({ id, state }) => id !== here && state !== 'sent')
  if (list) await showList(list, records, kept)
  if (sheet) say(stateHere(records.find(({ id }) => id === here), kept), status)
  else if (round.length > 0) say(round.every((id) => kept.includes(id)) ? 'ready' : 'missing', status)
}

// Only an agent's own round has a place to say that its sheets are kept.
function idsOfRound () {
  return one('[data-keeping]') ? all('[data-sheets] tbody a').map((link) => link.href.split('/').pop()) : []
}

// The start

// An open sheet that this phone has sent before: the node was restored from a backup.
let isRestored = false

function followForm () {
  form.addEventListener('input', ({ target: { name, value } }) => {
    showSum()
    change(here, ({ amounts }) => ({ amounts: { ...amounts, [name]: value }, state: 'typed' })).then(show).catch(fail)
  })
  form.addEventListener('submit', (event) => {
    event.preventDefault()
    const amounts = {}
    for (const box of boxes) amounts[box.name] = box.value
    change(here, () => ({ amounts, state: 'waiting' })).then(sendWaiting, () => form.submit())
  })
  // Without this, a browser that needs space may delete the amounts.
  if (navigator.storage && navigator.storage.persist)
    form.addEventListener('input', () => navigator.storage.persist(), { once: true })
}

async function start () {
  if (form) followForm()
  for (const record of await everyRecord())
    if (record.state === 'sent' && Date.now() > record.at + SENT_DAYS * DAY) await forget(record)
  const record = (await ownRecords()).find(({ id }) => id === here)
  if (record) {
    isRestored = record.state === 'sent'
    for (const box of boxes) box.value = box.value || record.amounts[box.name] || ''
    one('[data-forget]').addEventListener('click', () => forget(record).then(show).catch(fail))
  }
  if (form) showSum()
  else if (sheet) await drop(addressOf(here))
  await show()
  addEventListener('online', sendWaiting)
  setInterval(sendWaiting, RETRY_MS)
  await sendWaiting()
  const round = idsOfRound(), isCopy = Boolean(one('.offline:not([hidden])'))
  const wanted = isCopy ? [] : form ? [here] : round.length > 0 ? [...new Set([...round, ...await keptIds()])] : []
  // A page that could not be kept is not called ready.
  await keepAll(wanted).catch(console.error)
  await show()
}

start().catch(fail)
