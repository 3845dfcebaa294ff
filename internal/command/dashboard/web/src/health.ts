// What the states of members mean for the page.
import type { Component, Condition, Member } from './types'

export type Health = 'Healthy' | 'Degraded' | 'Unhealthy' | 'Unknown'

const order: Health[] = ['Healthy', 'Degraded', 'Unknown', 'Unhealthy']

function worst(list: string[]): Health {
  return order[Math.max(0, ...list.map((health) => order.indexOf(health as Health)))]
}

/** healthOf returns the health of a component. It is degraded while it serves without some of its members. */
export function healthOf(component: Component): Health {
  const { members, expected, app, name } = component
  if (expected === 0) return 'Healthy'
  const healthy = members.filter((member) => member.health === 'Healthy').length
  if (healthy === members.length && (healthy >= expected || (component.once && healthy))) return 'Healthy'
  const elects = name === 'etcd' || name === 'sentinel'
  const serves = app
    ? healthy > 0
    : elects
      ? 2 * healthy > expected
      : members.some((member) => leads(member) && member.health !== 'Unhealthy')
  return serves ? 'Degraded' : worst(members.map((member) => member.health).concat(members.length ? [] : 'Unknown'))
}

export const leads = (member: Member): boolean => member.role === 'leader' || member.role === 'master'

const titles: Record<string, string> = { postgres: 'PostgreSQL', redis: 'Redis', etcd: 'etcd', sentinel: 'Sentinel' }

export const titleOf = (component: Component): string => (component.app ? component.name : titles[component.name])

/** count returns how many members are healthy, and how many there should be. */
export function count(components: Component[]): { healthy: number; all: number } {
  let [healthy, all] = [0, 0]
  for (const component of components) {
    healthy += component.members.filter((member) => member.health === 'Healthy').length
    all += Math.max(component.members.length, component.once ? 0 : component.expected)
  }
  return { healthy, all }
}

/** concerns returns the conditions that need attention, without those that repeat others. */
export function concerns(conditions: Condition[]): Condition[] {
  const list = conditions.filter((condition) => !condition.normal && condition.type !== 'Ready')
  const named = list.some((condition) => condition.type.endsWith('Ready'))
  return list.filter(
    ({ type, reason }, i) =>
      !(named && type === 'Degraded') && list.findIndex((condition) => condition.reason === reason) === i,
  )
}
