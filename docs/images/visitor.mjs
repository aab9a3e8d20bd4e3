// Runs the program, and uses its pages by their labels, as a reader of the guides does.
import { execFileSync, spawn } from 'node:child_process'
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'

const { chromium } = await import(`${process.env.BUILT}/.playwright/package/index.mjs`)

export const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM,
  // Date fields follow this variable, and not the locale of a page.
  env: { ...process.env, LANGUAGE: 'en_GB' },
  args: ['--disable-gpu', '--disable-lcd-text', '--font-render-hinting=none', '--no-proxy-server',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
})

/** Runs `growr` during `use`, which gets a function that waits for a pattern in the program's output. */
export async function withGrowr (command, use) {
  const growr = spawn(`${process.env.BUILT}/growr`, command.split(' '), { timeout: 600_000 })
  const exited = once(growr, 'close')
  let output = ''
  for (const stream of [growr.stdout, growr.stderr]) {
    stream.on('data', text => { output += text; growr.emit('printed') })
  }
  try {
    return await use(async pattern => {
      while (!pattern.test(output)) {
        await Promise.race([once(growr, 'printed'), exited.then(() => { throw new Error(output) })])
      }
      return pattern.exec(output).at(-1)
    })
  } finally {
    growr.kill()
    await exited
  }
}

export function save (name, png) {
  writeFileSync(new URL(`${name}.png`, import.meta.url),
    execFileSync('pngquant', ['--nofs', '--strip', '64', '-'], { input: png }))
  console.log(`${name}.png`)
}

/** Saves several screenshots side by side. */
export async function saveRow (name, ...pngs) {
  const page = await browser.newPage()
  await page.setContent(`<style>
      div { display: inline-flex; align-items: start; gap: 24px; padding: 24px; background: #dfeae2; }
      img { border: 1px solid #aebbb3; border-radius: 14px; }
    </style><div>${pngs.map(png => `<img src="data:image/png;base64,${png.toString('base64')}">`).join('')}</div>`)
  save(name, await page.locator('div').screenshot())
}

/** One person with a browser window of their own. */
export class Visitor {
  static async at (address, width = 1280) {
    const visitor = new Visitor()
    visitor.width = width
    visitor.page = await browser.newPage({ viewport: { width, height: 700 } })
    await visitor.page.goto(address)
    return visitor
  }

  /** Presses links, buttons and folds in turn. A refused form ends the run. */
  async press (...labels) {
    for (const label of labels) {
      const hasText = typeof label === 'string' ? new RegExp(`^\\s*${label}\\s*$`) : label
      await this.page.locator(':is(a, button, summary):visible', { hasText }).first().click()
      await this.page.waitForLoadState()
      const refusals = await this.page.locator('[role=alert]:visible, .wrong:visible').allInnerTexts()
      if (refusals.length > 0) throw new Error(`${label}: ${refusals.join(' ')}`)
    }
  }

  /** Fills in the fields whose labels begin with the keys. */
  async fill (values) {
    for (const [label, value] of Object.entries(values)) {
      const field = this.page.locator('label:visible', { hasText: new RegExp(`^\\s*${label}`) })
        .locator('input, select, textarea').first()
      const type = await field.evaluate(element => element.type)
      if (type === 'checkbox') await field.setChecked(value)
      else if (type === 'select-one') await field.selectOption({ label: value })
      else if (type === 'file') await field.setInputFiles(csv(value))
      else await field.fill(value)
    }
  }

  read (selector) {
    return this.page.locator(selector).first().innerText()
  }

  async setUpAuthenticator () {
    await this.fill({ 'Code of your authenticator': totp(await this.read('[data-key]')) })
    await this.press('Confirm', 'Continue')
  }

  /**
   * Returns a screenshot from the top of the page to the first gap below the element that `last` selects. It leaves out
   * the footer, in which the demo shows its password.
   */
  async downTo (last, width = this.width) {
    await this.page.setViewportSize({ width, height: 100 })
    await this.page.mouse.move(0, 0)
    await this.page.evaluate(() => {
      document.querySelector('footer')?.remove()
      document.activeElement.blur()
      scrollTo(0, 0)
    })
    const height = await this.page.locator(last).locator('visible=true').first().evaluate(gapBelow)
    await this.page.setViewportSize({ width, height })
    return this.page.screenshot()
  }
}

// Runs in the page. Returns the first height below `last`, and below the menu, that cuts no text, row or frame.
// A long table can end early, if `last` is one of its rows.
function gapBelow (last) {
  const MARGIN = 24
  const isWhole = element => element.matches('tr, img, svg, input') ||
    [...element.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.trim()) ||
    getComputedStyle(element).borderLeftWidth !== '0px'
  const boxes = [...document.querySelectorAll('main *')]
    .filter(element => element.checkVisibility() && isWhole(element))
    .filter(element => !(last.matches('tr') && element.contains(last)))
    .map(element => element.getBoundingClientRect())
    .sort((one, other) => one.top - other.top)
  let edge = Math.max(last.getBoundingClientRect().bottom, document.querySelector('header').scrollHeight)
  for (const box of boxes) {
    if (box.top > edge - 1) return Math.round(Math.min(box.top, edge + MARGIN))
    edge = Math.max(edge, box.bottom)
  }
  return Math.round(edge + MARGIN)
}

const csv = lines => ({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) })

// The code that an authenticator app shows now (RFC 6238).
function totp (base32) {
  const bits = base32.match(/\w/g)
    .map(letter => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0')).join('')
  const step = Buffer.alloc(8)
  step.writeUInt32BE(Math.floor(Date.now() / 30_000), 4)
  const hash = createHmac('sha1', Buffer.from(bits.match(/.{8}/g).map(byte => parseInt(byte, 2)))).update(step).digest()
  return String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0')
}
