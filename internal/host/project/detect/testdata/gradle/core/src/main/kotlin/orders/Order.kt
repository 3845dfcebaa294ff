package orders

class Order
