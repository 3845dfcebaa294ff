import './topology.css'
import { useMemo } from 'preact/hooks'
import type { Component, Member } from '../types'
import { choose } from '../address'
import { healthOf, leads, titleOf } from '../health'
import { HealthMark, RoleMark } from '../marks'
import { px, useSize } from '../size'
import { arrange, type Box } from './layout'

interface Props {
  components: Component[]
  /** selected is the name of the chosen component or member. */
  selected: string
  /** notes are short texts about components and members by their names, such as their traffic. */
  notes: Map<string, string>
  /** hit are the members with an active fault. */
  hit: Map<string, string>
}

/** Topology draws the components, who uses whom, and the roles of the members. */
export function Topology(props: Props) {
  const { components, selected } = props
  const { element, width } = useSize<HTMLDivElement>()
  const layout = useMemo(() => arrange(components, width), [components, width])
  const component = components.find((one) => one.name === selected || one.members.some((m) => m.name === selected))
  const active = (name: string) => name === component?.name
  return (
    <div class="topology" ref={element} style={{ height: px(layout.height) }}>
      {!components.some((one) => one.app) && width >= 860 && (
        <p class="hint">
          No apps run here. This finds those of your project: <code>pawskind init</code>
        </p>
      )}
      <svg width={width} height={layout.height} aria-hidden="true">
        {layout.edges
          .filter((edge) => !layout.small || active(edge.from) || active(edge.to))
          .map((edge) => (
            <path
              key={edge.from + edge.to}
              d={edge.path}
              class={active(edge.from) || active(edge.to) ? 'active' : ''}
            />
          ))}
      </svg>
      {width > 0 &&
        layout.boxes.map((box) =>
          box.component.app ? (
            <App key={box.component.name} box={box} small={layout.small} {...props} />
          ) : (
            <Database key={box.component.name} box={box} {...props} />
          ),
        )}
    </div>
  )
}

const place = (box: Box) => ({ left: px(box.x), top: px(box.y), width: px(box.width), height: px(box.height) })

const select = (name: string, selected: string) => () => choose({ on: name === selected ? '' : name })

function App({ box, small, selected, notes, hit }: Props & { box: Box; small: boolean }) {
  const { component } = box
  const ready = component.members.filter((member) => member.health === 'Healthy').length
  const fault = component.members.find((member) => hit.has(member.name))
  const health = healthOf(component)
  const complete = ready === component.expected
  const state = component.once ? 'runs once' : small && complete ? '' : `${ready} of ${component.expected}`
  return (
    <button
      class={`node ${health} ${small ? 'small' : ''}`}
      style={place(box)}
      title={component.name}
      aria-pressed={component.name === selected}
      onClick={select(component.name, selected)}
    >
      <span class="name">
        <HealthMark health={health} /> <b>{component.name}</b>
      </span>
      <span class="note">
        {fault ? <em class="fault">{hit.get(fault.name)}</em> : state}
        {!small && notes.has(component.name) && <span> · {notes.get(component.name)}</span>}
      </span>
    </button>
  )
}

function Database({ box, selected, notes, hit }: Props & { box: Box }) {
  const { component } = box
  const health = healthOf(component)
  const leaderless = (component.name === 'postgres' || component.name === 'redis') && !component.members.some(leads)
  return (
    <section class={`node database ${health}`} style={place(box)} aria-label={titleOf(component)}>
      <button class="title" aria-pressed={component.name === selected} onClick={select(component.name, selected)}>
        <HealthMark health={health} /> <b>{titleOf(component)}</b>
        <span class="note">{leaderless ? <em class="fault">no leader</em> : notes.get(component.name)}</span>
      </button>
      {component.members.map((member) => (
        <Row key={member.name} member={member} selected={selected} fault={hit.get(member.name)} />
      ))}
    </section>
  )
}

function Row({ member, selected, fault }: { member: Member; selected: string; fault?: string }) {
  const well = member.health === 'Healthy'
  const late =
    member.lag && member.lag !== '<1s' && member.lag.replace('>=', '≥ ').replace('<', '< ').replace('s', ' s')
  return (
    <button
      class={`member ${member.health}`}
      aria-pressed={member.name === selected}
      title={member.message}
      onClick={select(member.name, selected)}
    >
      <RoleMark role={member.role} />
      <span class="name">{member.name}</span>
      <span class={`note ${leads(member) ? 'leads' : ''}`}>
        {fault ? <em class="fault">{fault}</em> : late ? <span class="lag">{late} behind</span> : member.role}
      </span>
      {!well && <HealthMark health={member.health as 'Degraded'} />}
    </button>
  )
}
