import assert from 'node:assert/strict'
import { test } from 'node:test'
import { differences, faults, lags, leaders, replay, silences, starts } from '../src/overview/replay'
import type { Change, Component, Mark } from '../src/types'

const start = Date.parse('2026-12-19T21:00:00Z')
const second = (n: number) => start + 1000 * n
const iso = (n: number) => new Date(second(n)).toISOString()
const change = (n: number, name: string, role: string, health = 'Healthy', lag?: string): Change => ({
  time: iso(n),
  component: 'postgres',
  name,
  role,
  health,
  lag,
})
const mark = (n: number, event: string, text: string, more: Partial<Mark> = {}): Mark => ({
  time: iso(n),
  event,
  text,
  ...more,
})
const postgres: Component = { name: 'postgres', app: false, expected: 2, members: [] }

const failover = [
  change(-60, 'patroni-1', 'leader'),
  change(-60, 'patroni-2', 'replica', 'Healthy', '<1s'),
  change(10, 'patroni-1', '', 'Unhealthy'),
  change(19, 'patroni-2', 'leader'),
  change(30, 'patroni-1', 'replica', 'Healthy', '>=5s'),
  change(40, 'patroni-1', 'replica', 'Healthy', '<1s'),
]

test('leaders has the time without one', () => {
  assert.deepEqual(leaders(failover, 'postgres', second(0), second(60)), [
    { from: second(0), to: second(10), text: 'patroni-1' },
    { from: second(10), to: second(19), text: '' },
    { from: second(19), to: second(60), text: 'patroni-2' },
  ])
})

test('lags has the replicas that are behind', () => {
  assert.deepEqual(lags(failover, second(0), second(60)), [
    { from: second(30), to: second(40), text: 'patroni-1 ≥ 5s' },
  ])
})

test('replay returns the members as they were', () => {
  const roles = (n: number) => replay([postgres], failover, second(n))[0].members.map((one) => one.role)
  assert.deepEqual(roles(0), ['leader', 'replica'])
  assert.deepEqual(roles(15), ['', 'replica'])
  assert.deepEqual(roles(35), ['replica', 'leader'])
  assert.deepEqual(roles(-100), [], 'nothing is known before the first record')
})

test('replay shows apps that no longer exist, until they were removed', () => {
  const app = { ...change(0, 'old-1', 'app'), component: 'old' }
  const changes = [app, { ...app, time: iso(10), health: 'Gone' }]
  assert.deepEqual(
    replay([postgres], changes, second(5)).map((one) => one.name),
    ['postgres', 'old'],
  )
  assert.deepEqual(
    replay([postgres], changes, second(15)).map((one) => one.name),
    ['postgres'],
  )
})

test('differences has new, changed and removed members', () => {
  const member = (name: string, health = 'Healthy') => ({ name, health })
  const before = [{ ...postgres, members: [member('a'), member('b'), member('c')] }]
  const after = [{ ...postgres, members: [member('a'), member('b', 'Unhealthy'), member('d')] }]
  assert.deepEqual(
    differences(before, after, start).map(({ name, health }) => `${name} ${health}`),
    ['b Unhealthy', 'd Healthy', 'c Gone'],
  )
})

test('faults last until they are undone', () => {
  const marks = [
    mark(5, 'FaultUndone', 'fault early: undone'),
    mark(10, 'FaultActive', 'fault freeze-1: patroni-1 is frozen'),
    mark(20, 'FaultDone', 'fault kill-1: redis-1 was killed'),
    mark(40, 'FaultRemoved', 'fault freeze-1 was undone'),
    mark(50, 'FaultActive', 'fault cut-1: etcd-1 is cut off'),
  ]
  assert.deepEqual(faults(marks, second(0), second(60)), [
    { from: second(0), to: second(5), text: 'undone' },
    { from: second(10), to: second(40), text: 'patroni-1 is frozen' },
    { from: second(20), to: second(20), text: 'redis-1 was killed' },
    { from: second(50), to: second(60), text: 'etcd-1 is cut off' },
  ])
})

test('starts tells deployments from restarts', () => {
  const begun = (n: number, pod: string, event = 'Started') => mark(n, event, '', { service: 'backend', pod })
  const marks = [
    begun(0, 'backend-aaa-1'),
    begun(1, 'backend-aaa-2'),
    begun(20, 'backend-bbb-1'),
    begun(40, 'backend-bbb-1', 'Restarted'),
    mark(50, 'Started', '', { service: 'postgres', pod: 'patroni-1' }),
  ]
  assert.deepEqual(starts(marks, ['backend'], 5000), [
    { time: second(0), text: 'backend started', bad: false },
    { time: second(20), text: 'backend deployed', bad: false },
    { time: second(40), text: 'backend restarted', bad: true },
  ])
})

test('silences are long times without any line', () => {
  const all = [5, 0, 5, 0, 0, 0, 5, 0]
  assert.deepEqual(silences({ start: iso(0), step: 10, all, warnings: [], errors: [] }), [
    { from: second(30), to: second(60), text: 'not running' },
  ])
})
