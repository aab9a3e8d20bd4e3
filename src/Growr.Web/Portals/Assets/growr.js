// No page needs this. It is written for phones of 2016, too.
(function () {
  'use strict'
  var role = document.body.getAttribute('data-role')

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

  // The cost of a project's loans follows its form. A cost that no longer fits the form is taken away.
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

  var printer = document.querySelector('[data-print]')
  if (printer && window.print) {
    printer.hidden = false
    printer.addEventListener('click', function () { window.print() })
  }

  if (!window.caches || !navigator.serviceWorker) return
  // The pages of collection sheets go at signing out, and when another person signs in. A session that only ends
  // leaves them, because their agent may be on the way to the meeting.
  function dropSheets (kept) {
    return caches.keys().then(function (names) {
      var others = names.filter(function (name) { return /^sheets\//.test(name) && name !== 'sheets/' + kept })
      return Promise.all(others.map(function (name) { return caches.delete(name) }))
    })
  }
  if (role) dropSheets(document.body.getAttribute('data-person'))
  document.addEventListener('submit', function (event) {
    var form = event.target
    if (!/\/sign-out$/.test(form.action)) return
    function leave () { form.submit() }
    event.preventDefault()
    dropSheets('').then(leave, leave)
  })

  // Phones are shared, so a borrower's offline pages go when anybody else comes. Clear-Site-Data would delete wallets.
  var person = role === 'Borrower' ? document.body.getAttribute('data-person') : ''
  var isSame = person && localStorage.getItem('person') === person
  var emptied = isSame ? Promise.resolve() : caches.delete('growr').then(function () {
    localStorage.setItem('person', person)
  })
  if (!person) return
  navigator.serviceWorker.register('offline.js', { scope: 'my' })
  // The worker sees requests only from the second page on.
  if ((isSame && navigator.serviceWorker.controller) || !document.querySelector('[data-due]')) return
  var files = [].map.call(document.querySelectorAll('link, script'), function (file) { return file.href || file.src })
  emptied
    .then(function () { return caches.open('growr') })
    .then(function (cache) { return cache.addAll(files.concat(location.pathname)) })
})()
