import { useState } from 'preact/hooks'
import type { Component, Pod, Resources, State } from '../types'
import { choose, link } from '../address'
import { actionsFor, restoreAll, targetsOf, type Action } from '../actions/commands'
import { Confirm, Fault } from '../actions/dialog'
import { concerns, healthOf, titleOf } from '../health'
import { HealthMark } from '../marks'
import { memory } from '../units'

interface Props {
  state: State
  components: Component[]
  selected: string
  live: boolean
  resources?: Resources
}

/** Selection has the details of the chosen component or member, and what can be done with it. */
export function Selection({ state, components, selected, live, resources }: Props) {
  const [action, setAction] = useState<Action | 'fault'>()
  const component = components.find((one) => one.name === selected || one.members.some((m) => m.name === selected))
  const close = () => setAction(undefined)
  if (!component) {
    return (
      <section class="selection" aria-label="What needs attention">
        {!live && <span class="soft">Select a part to see how it was.</span>}
        {live && <Concerns state={state} undo={() => setAction(restoreAll)} />}
        {action && action !== 'fault' && <Confirm title="Undo all faults" action={action} close={close} />}
      </section>
    )
  }
  const member = component.members.find((one) => one.name === selected)
  const name = member?.name ?? titleOf(component)
  const messages = member
    ? [member.message]
    : component.members.map((one) => one.message && `${one.name}: ${one.message}`)
  const pods = (resources?.nodes ?? [])
    .flatMap((node) => node.pods)
    .filter((pod) => (member ? [member] : component.members).some((one) => one.name === pod.name))
  return (
    <section class="selection" aria-label={`Selected: ${name}`}>
      <HealthMark health={member ? (member.health as 'Healthy') : healthOf(component)} />
      <b>{name}</b>
      {member?.role && <span>{member.role}</span>}
      {member?.lag && <span class="soft">lag {member.lag}</span>}
      {live && pods.length > 0 && <span class="soft">{used(pods)}</span>}
      {component.addresses?.map((address) =>
        address.startsWith('http') ? (
          <a key={address} href={address} target="_blank" rel="noopener">
            {address}
          </a>
        ) : (
          <code key={address}>{address}</code>
        ),
      )}
      <span class="messages">{messages.filter(Boolean).join('; ')}</span>
      <span class="buttons controls">
        <a href={link('/logs', { service: selected })}>Logs</a>
        {live &&
          actionsFor(component, member).map((one) => (
            <button key={one.command} onClick={() => setAction(one)}>
              {one.label}…
            </button>
          ))}
        {live && <button onClick={() => setAction('fault')}>Inject a fault…</button>}
        <button onClick={() => choose({ on: '' })} aria-label="Clear the selection">
          ×
        </button>
      </span>
      {action === 'fault' && <Fault name={name} targets={targetsOf(component, member)} close={close} />}
      {action && action !== 'fault' && <Confirm title={`${action.label}: ${name}`} action={action} close={close} />}
    </section>
  )
}

function used(pods: Pod[]): string {
  const sum = (values: number[]) => values.reduce((total, value) => total + value, 0)
  const cpu = sum(pods.map((pod) => pod.cpu.used)) / 1000
  return `${cpu.toFixed(2)} CPU, ${memory(sum(pods.map((pod) => pod.memory.used)))}`
}

function Concerns({ state, undo }: { state: State; undo: () => void }) {
  const list = concerns(state.conditions)
  if (state.trouble || state.operator) return <span class="soft">Whether something needs attention is not known.</span>
  if (!list.length) return <span class="soft">Nothing needs attention. Select a part to see more of it.</span>
  return (
    <ul>
      {list.map((condition) => (
        <li key={condition.type}>
          <HealthMark health="Degraded" quiet /> <b>{condition.reason}</b> {condition.message}{' '}
          {condition.type === 'ChaosActive' && <button onClick={undo}>Undo all faults…</button>}
        </li>
      ))}
    </ul>
  )
}
