// The commands that the page can run. Each is the text to type after "pawskind".
import type { Component, Member } from '../types'
import { leads, titleOf } from '../health'

export interface Action {
  label: string
  command: string
  /** effect says what happens, in one sentence. */
  effect: string
}

/** actionsFor returns what can be done with a component, or with one of its members. */
export function actionsFor(component: Component, member?: Member): Action[] {
  const name = member?.name ?? component.name
  const restart: Action = {
    label: 'Restart',
    command: `restart ${name}`,
    effect: member
      ? `${name} restarts. The others continue.`
      : component.app
        ? `All pods of ${name} are replaced, one after another.`
        : `The members of ${titleOf(component)} restart one at a time, the leader last.`,
  }
  if (component.name !== 'postgres') return [restart]
  return [restart, switchover(member && leads(member) ? undefined : member)]
}

const switchover = (member?: Member): Action => ({
  label: member ? 'Make leader' : 'Switch leader',
  command: member ? `postgres switchover --to ${member.name}` : 'postgres switchover',
  effect: `${member?.name ?? 'The best replica'} becomes the PostgreSQL leader. Writes pause, and no data is lost.`,
})

/** targetsOf returns how faults name a member or the members of a component, the most instructive first. */
export function targetsOf(component: Component, member?: Member): string[] {
  if (component.app) return [`app/${component.name}`]
  if (member) return [`${component.name}/${member.name.split('-').at(-1)}`]
  const roles: Record<string, string[]> = {
    postgres: ['leader', 'sync-standby', 'replicas'],
    redis: ['master', 'replicas'],
    etcd: ['leader', 'followers'],
  }
  return [...(roles[component.name] ?? []).map((role) => `${component.name}/${role}`), component.name]
}

export const restoreAll: Action = {
  label: 'Undo all faults',
  command: 'chaos restore',
  effect: 'All faults are undone.',
}
