import assert from 'node:assert/strict'
import { test } from 'node:test'
import { append, continues, most, prepend, shift, visible } from '../src/logs/list'
import { duration, tickLabels, ticks } from '../src/time'
import { amount, memory } from '../src/units'
import type { LogLine } from '../src/types'

const lines = (from: number, to: number): LogLine[] =>
  Array.from({ length: to - from }, (_, i) => ({ time: String(from + i).padStart(9, '0'), pod: 'a', text: 'x' }))

test('append and prepend leave out lines that are there, and keep a limited number', () => {
  assert.deepEqual(append(lines(0, 10), lines(8, 12)), lines(0, 12))
  assert.deepEqual(prepend(lines(10, 20), lines(5, 11)), lines(5, 20))
  assert.deepEqual(append(lines(0, most), lines(most, most + 5)), lines(5, most + 5))
  assert.deepEqual(prepend(lines(5, most + 5), lines(0, 5)), lines(0, most))
})

test('shift returns by how much the view has to move', () => {
  const all = lines(0, 30)
  assert.equal(shift(all.slice(10), all), 10)
  assert.equal(shift(all, all.slice(10)), -10)
  assert.equal(shift(all, lines(100, 110)), undefined)
})

test('continues notices missing lines after a pause', () => {
  assert.ok(continues([], lines(5, 9)))
  assert.ok(continues(lines(0, 6), lines(5, 9)))
  assert.ok(!continues(lines(0, 4), lines(5, 9)))
})

test('only some rows of a long list are drawn', () => {
  const [first, last] = visible(20_000, 600, 20, 1_000_000)
  assert.ok(first <= 1000 && last >= 1030 && last - first < 60)
})

test('ticks are round times', () => {
  const from = Date.parse('2026-12-19T21:03:12Z')
  const found = ticks(from, from + 900_000, 8)
  assert.ok(found.length > 5 && found.length <= 8)
  assert.ok(found.every((time) => time % 120_000 === 0))
})

test('amounts and durations are short', () => {
  assert.deepEqual([0, 999, 1000, 12_345, 1.5e9].map(amount), ['0 B', '999 B', '1.0 kB', '12 kB', '1.5 GB'])
  assert.equal(memory(512 * 2 ** 20), '512 MiB')
  assert.deepEqual([1.26, 59, 61, 7300, 200_000].map(duration), ['1.3 s', '59 s', '1 min', '2 h', '2 d'])
})

test('ticks have seconds only if they are needed', () => {
  const minute = 60_000 * 28_000_000
  assert.match(tickLabels([minute, minute + 30_000]).join(' '), /^\d\d:\d\d:00 \d\d:\d\d:30$/)
  assert.match(tickLabels([minute])[0], /^\d\d:\d\d$|^\d\d-\d\d$/)
})
