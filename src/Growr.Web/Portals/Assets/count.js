// Counts the published figures again from the signed books, and follows books as they grow.
import { checkGrown, provenRows, ROWS_MAX } from './proof.js'

class Unread extends Error {}

// The newest proven answer about each book. A later one must go on from it.
const seen = new Map()

// A network can have more books than the node answers requests at once.
async function load (address, tries = 5) {
  const answer = await fetch(address).catch(() => null)
  if (answer?.status !== 429 || tries === 1) return answer
  await new Promise(resolve => setTimeout(resolve, 1000 * (Number(answer.headers.get('retry-after')) || 1)))
  return load(address, tries - 1)
}

async function read (book, prefix) {
  for (let rows = [], after = ''; ; after = rows.at(-1).key) {
    const earlier = seen.get(book)
    const asked = new URLSearchParams({ prefix, after, since: earlier?.lengthBlocks ?? 0 })
    const answer = await load(`books/${book}/rows?${asked}`)
    if (!answer?.ok) throw new Unread()
    const proof = await answer.json()
    const more = await provenRows(book, proof, prefix, after)
    // A member of a cluster may be behind.
    if (proof.lengthBlocks < earlier?.lengthBlocks) throw new Unread()
    if (earlier) checkGrown(earlier, proof)
    seen.set(book, proof)
    rows = rows.concat(more)
    if (more.length < ROWS_MAX) return { proof, rows }
  }
}

// A proof that was wrong stays on the page.
async function judge (card, check) {
  const shown = card.querySelector('[data-verdict]:not([hidden])')?.dataset.verdict
  const show = name => card.querySelectorAll('[data-verdict]').forEach(one => {
    one.hidden = one.dataset.verdict !== name
  })
  if (shown === 'wrong') return
  if (!shown) show('busy')
  try {
    show(await check() ? 'proven' : 'differs')
  } catch (fault) {
    show(fault instanceof Unread ? 'unread' : crypto.subtle ? 'wrong' : 'unable')
  }
}

// Amounts are added as whole numbers, so nothing is rounded.
const PLACES = 18
const exact = text => {
  const [whole, part = ''] = String(text).split('.')
  return BigInt(whole + part.padEnd(PLACES, '0'))
}

function written (value, places) {
  const digits = value.toString().padStart(PLACES + 1, '0')
  const format = { minimumFractionDigits: value ? places : 0, useGrouping: 'always' }
  const plain = `${digits.slice(0, -PLACES)}.${digits.slice(-PLACES)}`
  return new Intl.NumberFormat(document.documentElement.lang, format).format(plain)
}

// As ImpactSums does it. Rows come in the order of their months.
function add (rows) {
  const [newest, summed, sums] = [new Map(), new Map(), new Map()]
  for (const { value } of rows) {
    newest.set(value.projectKey, value)
    if (value.disbursed) summed.set(value.projectKey, value)
  }
  for (const [key, month] of summed) {
    if (newest.get(key).outstandingBand?.to === 0) summed.set(key, { ...month, outstandingPrincipal: '0' })
  }
  const amounts = ['disbursed', 'repaid', 'outstandingPrincipal']
  for (const [months, names] of [[newest, ['loans', 'borrowers']], [summed, amounts]]) {
    for (const month of months.values()) {
      for (const name of names.filter(one => month[one] != null)) {
        sums.set(`${month.currency} ${name}`, (sums.get(`${month.currency} ${name}`) ?? 0n) + exact(month[name]))
      }
    }
  }
  return sums
}

function compare (card, sums) {
  const shown = [...card.querySelectorAll('[data-figure]')]
  const same = shown.filter(({ dataset: { figure, ours }, lastElementChild: cell }) => {
    cell.textContent = sums.has(figure) ? written(sums.get(figure), ours?.split('.')[1]?.length ?? 0) : '–'
    return sums.get(figure) === (ours ? exact(ours) : undefined)
  })
  return same.length === shown.length && [...sums.keys()].every(name => shown.some(row => row.dataset.figure === name))
}

// Each book is added up alone, because two lenders can give their projects the same key.
async function count () {
  const [cards, counted] = [document.querySelectorAll('[data-book]'), []]
  for (const card of cards) {
    await judge(card, async () => {
      counted.push(add((await read(card.dataset.book, 'agg/')).rows))
      return compare(card, counted.at(-1))
    })
  }
  const total = new Map()
  for (const sums of counted) sums.forEach((sum, name) => total.set(name, (total.get(name) ?? 0n) + sum))
  for (const card of document.querySelectorAll('[data-total]')) {
    await judge(card, () => {
      if (counted.length < cards.length) throw new Unread()
      return compare(card, total)
    })
  }
}

for (const button of document.querySelectorAll('[data-count]')) {
  button.hidden = false
  button.addEventListener('click', count)
}

// One line stands for the books of a lender. It unfolds by itself when one of them is not proven.
function sumUp (fold) {
  const verdicts = [...fold.querySelectorAll('[data-follow]')]
    .map(card => card.querySelector('[data-verdict]:not([hidden])')?.dataset.verdict ?? 'busy')
  const state = verdicts.every(one => one === 'proven') ? 'proven' : 'open'
  fold.querySelectorAll('[data-books]').forEach(one => { one.hidden = one.dataset.books !== state })
  if (verdicts.some(one => one !== 'proven' && one !== 'busy')) fold.open = true
}

async function follow (card) {
  for (; ; await new Promise(resolve => setTimeout(resolve, 15000))) {
    if (document.hidden) continue
    await judge(card, async () => {
      const { proof } = await read(card.dataset.follow, 'm/book')
      card.querySelector('[data-length]').textContent = written(exact(proof.lengthBlocks), 0)
      card.querySelector('[data-hash]').textContent = proof.treeHash
      return true
    })
    sumUp(card.closest('details'))
  }
}

document.querySelectorAll('[data-follow]').forEach(follow)
