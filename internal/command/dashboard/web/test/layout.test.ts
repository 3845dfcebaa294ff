import assert from 'node:assert/strict'
import { test } from 'node:test'
import { arrange, ranks } from '../src/overview/layout'
import type { Component } from '../src/types'

const app = (name: string, ...needs: string[]): Component => ({ name, app: true, expected: 1, needs, members: [] })
const database = (name: string, leader: number): Component => ({
  name,
  app: false,
  expected: 3,
  members: [0, 1, 2].map((i) => ({
    name: `${name}-${i}`,
    health: 'Healthy',
    role: i === leader ? 'leader' : 'replica',
  })),
})
const databases = (leader: number) => ['postgres', 'redis', 'etcd', 'sentinel'].map((name) => database(name, leader))

test('ranks puts apps to the right of those that use them', () => {
  const apps = [app('web', 'api'), app('api', 'postgres'), app('worker', 'redis')]
  assert.deepEqual(Object.fromEntries(ranks(apps)), { web: 0, api: 1, worker: 1 })
  assert.equal(ranks([app('a', 'b'), app('b', 'a')]).size, 2, 'a cycle ends')
})

test('arrange keeps boxes apart and inside, for few and many apps, on wide and narrow screens', () => {
  for (const count of [0, 1, 5, 20, 60]) {
    for (const width of [320, 700, 860, 1400, 2500]) {
      const apps = Array.from({ length: count }, (_, i) => app(`app-${i}`, i % 3 ? 'postgres' : `app-${i + 1}`))
      const { boxes } = arrange([...apps, ...databases(0)], width)
      assert.equal(boxes.length, count + 4)
      for (const a of boxes) {
        assert.ok(a.x >= 0 && a.x + a.width <= width + 1 && a.width >= 100, `${a.component.name} at ${width}`)
        for (const b of boxes) {
          const apart =
            a === b || a.x + a.width <= b.x || b.x + b.width <= a.x || a.y + a.height <= b.y || b.y + b.height <= a.y
          assert.ok(apart, `${a.component.name} and ${b.component.name} overlap with ${count} apps at ${width}`)
        }
      }
    }
  }
})

test('lines to a database lead to the member that takes writes', () => {
  const end = (leader: number) => {
    const { edges } = arrange([app('api', 'postgres'), ...databases(leader)], 1400)
    return Number(
      edges
        .find((edge) => edge.from === 'api')!
        .path.split(' ')
        .at(-1),
    )
  }
  assert.equal(end(1) - end(0), 24)
  assert.ok(end(-1) < end(0), 'without a leader they end at the title')
})
