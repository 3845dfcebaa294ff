// The past of the environment: which member had which role and health, and what that means for the time axis.
import { byTime } from '../time'
import type { Change, Component, Histogram, Mark } from '../types'

const at = (change: { time: string }) => Date.parse(change.time)

/** gone is the health of a member that no longer exists. */
const gone = 'Gone'

/** differences returns the changes of members between two states of the environment. */
export function differences(before: Component[], after: Component[], now: number): Change[] {
  const time = new Date(now).toISOString()
  const list: Change[] = []
  for (const component of after) {
    const old = before.find((one) => one.name === component.name)?.members ?? []
    for (const member of component.members) {
      const same = old.find((one) => one.name === member.name)
      if (JSON.stringify(same) !== JSON.stringify(member)) list.push({ time, component: component.name, ...member })
    }
    for (const member of old) {
      if (component.members.every((one) => one.name !== member.name)) {
        list.push({ time, component: component.name, name: member.name, health: gone })
      }
    }
  }
  return list
}

/** merge returns all changes in the order of time. */
export const merge = (...lists: Change[][]): Change[] => lists.flat().sort(byTime)

/** replay returns the components as they were at a time. Without a record, a component has no members. */
export function replay(components: Component[], changes: Change[], time: number): Component[] {
  const last = new Map<string, Change>()
  for (const change of changes) {
    if (at(change) > time) break
    last.set(change.name, change)
  }
  const members = [...last.values()].filter((change) => change.health !== gone)
  const known = components.map((component) => component.name)
  const removed = [...new Set(members.map((member) => member.component))].filter((name) => !known.includes(name))
  const all = [...components, ...removed.map((name) => ({ name, app: true, expected: 0, members: [] }))]
  return all.map((component) => {
    const own = members
      .filter((member) => member.component === component.name)
      .sort((a, b) => a.name.localeCompare(b.name))
      .map(({ name, role, health, lag, message }) => ({ name, role, health, lag, message }))
    return { ...component, expected: component.expected || own.length, members: own }
  })
}

/** Band is a time during which something lasted. */
export interface Band {
  from: number
  to: number
  text: string
}

/** leaders returns who led a component. The text is empty while nobody did. */
export function leaders(changes: Change[], component: string, from: number, to: number): Band[] {
  const leading = new Set<string>()
  return bands(
    changes.filter((change) => change.component === component),
    from,
    to,
    (change) => {
      const leads = (change.role === 'leader' || change.role === 'master') && change.health !== 'Unhealthy'
      if (leads) leading.add(change.name)
      else leading.delete(change.name)
      return [...leading].join(', ')
    },
  )
}

/** lags returns when a replica was at least a second behind. */
export function lags(changes: Change[], from: number, to: number): Band[] {
  const behind = new Map<string, string>()
  return bands(changes, from, to, (change) => {
    if (change.lag && change.lag !== '<1s') behind.set(change.name, change.lag)
    else behind.delete(change.name)
    return [...behind].map(([name, lag]) => `${name} ${lag.replace('>=', '≥ ')}`).join(', ')
  }).filter((band) => band.text)
}

/** bands joins the times during which a text stays the same. */
function bands(changes: Change[], from: number, to: number, textAfter: (change: Change) => string): Band[] {
  const list: Band[] = []
  for (const change of changes) {
    const [text, time] = [textAfter(change), Math.max(from, at(change))]
    const last = list.at(-1)
    if (time > to || last?.text === text) continue
    if (last && last.from === time) {
      last.text = text
      continue
    }
    if (last) last.to = time
    list.push({ from: time, to, text })
  }
  return list
}

/** quiet is from how many seconds without a log line nothing ran. Patroni writes one every ten seconds. */
const quiet = 30

/** silences returns when the environment did not run, so that nothing is known. */
export function silences({ start, step, all }: Histogram): Band[] {
  const list: Band[] = []
  const begin = Date.parse(start)
  all.forEach((count, i) => {
    const [from, to] = [begin + i * step * 1000, begin + (i + 1) * step * 1000]
    const last = list.at(-1)
    if (count) return
    if (last?.to === from) last.to = to
    else list.push({ from, to, text: 'not running' })
  })
  return list.filter((band) => band.to - band.from >= 1000 * quiet)
}

const ends = ['FaultUndone', 'FaultRemoved', 'FaultFailed']

/** faults returns when faults were active. A fault that happens once has no length. */
export function faults(marks: Mark[], from: number, to: number): Band[] {
  const list: (Band & { name: string })[] = []
  for (const mark of marks) {
    const name = mark.text.match(/^fault (\S+?):? /)?.[1] ?? ''
    const open = list.find((band) => band.name === name && band.to === to)
    if (ends.includes(mark.event)) {
      if (open) open.to = at(mark)
      else if (name && mark.event !== 'FaultFailed' && !list.some((band) => band.name === name)) {
        list.push({ name, from, to: at(mark), text: mark.text })
      }
    } else if (mark.event === 'FaultActive' && !open) {
      list.push({ name, from: at(mark), to, text: mark.text })
    } else if (mark.event === 'FaultDone') {
      list.push({ name, from: at(mark), to: at(mark), text: mark.text })
    }
  }
  return list.map(({ from, to, text }) => ({ from, to, text: text.replace(/^fault \S+?:? /, '') }))
}

/** Start is a moment at which pods of an app began. */
export interface Start {
  time: number
  text: string
  /** bad is set for a container that had to be restarted. */
  bad: boolean
}

/** starts returns when apps were deployed, started and restarted. Pods that begin together are one start. */
export function starts(marks: Mark[], apps: string[], together: number): Start[] {
  const list: (Start & { names: Set<string> })[] = []
  const versions = new Map<string, string>()
  for (const mark of marks) {
    if (!mark.service || !apps.includes(mark.service) || !['Started', 'Restarted'].includes(mark.event)) continue
    const version = mark.pod?.slice(mark.service.length + 1).split('-')[0] ?? ''
    const before = versions.get(mark.service)
    versions.set(mark.service, version)
    const bad = mark.event === 'Restarted'
    const what = bad ? 'restarted' : before && before !== version ? 'deployed' : 'started'
    const last = list.at(-1)
    const name = `${mark.service} ${what}`
    if (last && at(mark) - last.time < together) {
      last.names.add(name)
      last.bad ||= bad
    } else {
      list.push({ time: at(mark), text: '', bad, names: new Set([name]) })
    }
  }
  return list.map(({ time, bad, names }) => ({ time, bad, text: [...names].join(', ') }))
}
