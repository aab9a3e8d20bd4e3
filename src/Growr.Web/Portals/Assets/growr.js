// No page needs this. It is written for phones of 2016, too.
(function () {
  'use strict'
  var role = document.body.getAttribute('data-role')
  var person = document.body.getAttribute('data-person') || ''

  // A browser cannot go back to the answer of a form. In its history, a refusal becomes the page that has the form.
  if (document.getElementById('problem')) history.replaceState(null, '', location.href)

  // j and k move through a list, / goes to its search.
  document.addEventListener('keydown', function (event) {
    if (event.ctrlKey || event.metaKey || event.altKey || /^(INPUT|SELECT|TEXTAREA)$/.test(event.target.tagName)) return
    var links = [].slice.call(document.querySelectorAll('main tbody a, main .tasks a, main .rows a'))
    var at = links.indexOf(document.activeElement)
    var to = { j: links[at + 1], k: links[at - 1], '/': document.querySelector('[type=search]') }[event.key]
    if (!to) return
    to.focus()
    event.preventDefault()
  })

  // The cost of a project's loans, or the rest of a transfer, follows its form. One that no longer fits is taken away.
  var button = document.querySelector('[name=preview]')
  var newest
  if (button && window.fetch) {
    button.form.addEventListener('input', function () {
      clearTimeout(newest)
      var mine = newest = setTimeout(function () {
        var fields = new FormData(button.form)
        fields.append('preview', 'yes')
        fetch(location.href, { method: 'POST', body: fields, credentials: 'same-origin' })
          .then(function (answer) { return answer.text() }, function () { return '' })
          .then(function (text) {
            var made = new DOMParser().parseFromString(text, 'text/html').getElementById('preview')
            if (mine === newest) document.getElementById('preview').innerHTML = made ? made.innerHTML : ''
          })
      }, 400)
    })
  }

  // Parts with data-fresh follow the node while the page is seen. One with a form changes only with that attribute.
  var fresh = [].map.call(document.querySelectorAll('[data-fresh]'), function (part) {
    return { part: part, state: stateOf(part) }
  })
  function stateOf (part) { return part.getAttribute('data-fresh') || part.innerHTML }
  function pauseOf (part) { return part ? Number(part.getAttribute('data-pause')) || 700 : 10000 }
  function refresh () {
    if (document.hidden) return void setTimeout(refresh, 700)
    fetch(location.href, { credentials: 'same-origin' })
      .then(function (answer) { return answer.text() })
      .catch(function () { return '' })
      .then(function (text) {
        var page = new DOMParser().parseFromString(text, 'text/html')
        fresh.forEach(function (one) {
          var made = page.getElementById(one.part.id)
          if (!made || stateOf(made) === one.state) return
          one.state = stateOf(made)
          one.part.innerHTML = made.innerHTML
        })
        setTimeout(refresh, pauseOf(page.querySelector('[data-fresh]')))
      })
  }
  if (fresh.length && window.fetch) setTimeout(refresh, 700)

  // One tap fills in what is due on a line of a sheet.
  ;[].forEach.call(document.querySelectorAll('[data-fill]'), function (fill) {
    fill.hidden = false
    fill.addEventListener('click', function () {
      var box = fill.parentNode.parentNode.querySelector('input')
      box.value = fill.getAttribute('data-fill')
      box.dispatchEvent(new Event('input', { bubbles: true }))
    })
  })

  ;[].forEach.call(document.querySelectorAll('[data-print]'), function (printer) {
    printer.hidden = !window.print
    printer.addEventListener('click', function () { window.print() })
  })

  ;[].forEach.call(navigator.clipboard ? document.querySelectorAll('[data-copy]') : [], function (copier) {
    copier.hidden = false
    copier.addEventListener('click', function () {
      navigator.clipboard.writeText(copier.getAttribute('data-copy'))
        .then(function () { copier.textContent = copier.getAttribute('data-copied') })
    })
  })

  // Signing out needs no network. The node answers a request with this cookie only by ending the session.
  var SIGNED_OUT = '__Host-growr-signed-out=1'
  var canKeepPages = window.caches && navigator.serviceWorker
  function askToEnd () { document.cookie = SIGNED_OUT + '; Secure; SameSite=Strict; Path=/; Max-Age=31536000' }
  function isEndAsked () { return document.cookie.indexOf(SIGNED_OUT) >= 0 }
  document.addEventListener('submit', function (event) {
    if (event.defaultPrevented || !/\/sign-out$/.test(event.target.action)) return
    askToEnd()
    if (!canKeepPages || !isEndAsked() || !lock()) return
    event.preventDefault()
    if (tabs) tabs.postMessage('')
    Promise.all([keepLock(), drop(/^(growr|sheets)/)]).then(endSession, endSession)
  })

  if (!canKeepPages) return
  function drop (kind, kept) {
    return caches.keys().then(function (names) {
      var others = names.filter(function (name) { return kind.test(name) && name !== kept })
      return Promise.all(others.map(function (name) { return caches.delete(name) }))
    })
  }

  // Replaces all that the page shows. It returns false on a page that belongs to nobody.
  function lock () {
    var texts = document.getElementById('signed-out')
    if (!texts) return false
    var body = document.createElement('body')
    body.className = 'narrow'
    body.innerHTML = '<main id="locked"><h1></h1><p></p><a class="button main" href="sign-in"></a></main>'
    document.title = body.querySelector('h1').textContent = texts.getAttribute('data-title')
    body.querySelector('p').textContent = texts.getAttribute('data-text')
    body.querySelector('a').textContent = texts.getAttribute('data-link')
    document.body = body
    return true
  }

  // offline.js shows this page until the session has ended. Unlike a new cookie, it outlives a crash of the browser.
  function keepLock () {
    var headers = { 'Content-Type': 'text/html; charset=utf-8', 'Content-Security-Policy': "default-src 'self'" }
    var page = new Response('<!DOCTYPE html>' + document.documentElement.outerHTML, { headers: headers })
    return caches.open('signed-out').then(function (cache) { return cache.put('signed-out', page) })
  }

  // Any answer may be a carrier's page, but only the node deletes the cookie.
  var retry
  function endSession () {
    function check () {
      clearTimeout(retry)
      if (isEndAsked()) return void (retry = setTimeout(resumeSigningOut, 60000))
      caches.delete('signed-out').then(leave, leave)
    }
    fetch('sign-in', { credentials: 'same-origin' }).then(check, check)
  }

  function leave () { if (document.getElementById('locked')) location.replace('sign-in') }

  function resumeSigningOut () {
    caches.has('signed-out').then(function (isUnfinished) {
      if (!isUnfinished) return leave()
      lock()
      askToEnd()
      endSession()
    })
  }
  var tabs = window.BroadcastChannel && new BroadcastChannel('signed-out')
  if (tabs) tabs.onmessage = function (event) { if (!person || event.data !== person) lock() }
  addEventListener('pageshow', resumeSigningOut)
  addEventListener('online', resumeSigningOut)

  // A copy gives way to the node's answer, unless that would lose what was typed.
  var worker = navigator.serviceWorker
  var isTypedIn = false
  addEventListener('input', function () { isTypedIn = true })
  worker.onmessage = function () { if (!isTypedIn) location.reload() }
  if (document.querySelector('[data-why=slow]:not([hidden])')) worker.controller.postMessage('')
  if (document.querySelector('.offline:not([hidden])')) return

  // Phones are shared, so what was kept or is still open for one person goes when another comes. A borrower's pages
  // also go with their language. Sheets outlast a session, because their agent may be on the way to the meeting.
  // Clear-Site-Data would delete wallets.
  var own = role === 'Borrower' && 'growr/' + person + '/' + document.documentElement.lang
  var emptied = Promise.all([drop(/^growr/, own), person && drop(/^sheets/, 'sheets/' + person)])
    .then(function () { return caches.delete('newcomer') })
  if (person) localStorage.setItem('person', person)
  if (person && tabs) tabs.postMessage(person)
  addEventListener('pageshow', function (event) {
    if (event.persisted && localStorage.getItem('person') !== person) lock()
  })
  // A worker that a phone still has for one portal would not see a sign-in.
  if (worker.controller) {
    worker.getRegistration().then(function (used) {
      if (!used || !/\/(my|office)$/.test(used.scope)) return
      worker.register('offline.js').then(function () { used.unregister() })
    })
  }
  if (!own) return
  worker.register('offline.js')
  var files = [].map.call(document.querySelectorAll('link, script'), function (file) { return file.href || file.src })
  emptied.then(function () { return caches.open(own) }).then(function (cache) {
    // The worker keeps a page only if this cache was there before.
    return cache.match(location.pathname, { ignoreVary: true }).then(function (kept) {
      if (!kept && document.querySelector('[data-due]')) return cache.addAll(files.concat(location.pathname))
    })
  })
})()
